/** The explored graph of a protocol that is written as a Java class. */

/** A compressed graph, with the class and the components that it was explored for. */
export interface Packed {
  model: string; set: string;
  /** Present if the graph is a single trace. `loop` is as in `Place`. With `fails`, the last step is the one at which it fails. */
  trace?: { headline: string; lines: string[]; loop: number; fails?: true };
  /** Whether the graph has every reachable state, or `tern serve` supplies them. */
  whole: boolean;
  /** The graph as JSON, compressed with gzip and encoded in Base64. */
  packed: string;
}

/** A graph does not store the content of its states. The page derives it by applying the actions of a run. */
export interface Graph {
  /** A shared node holds values that belong to no node of the protocol, such as budgets. An ordered node has FIFO channels. */
  nodes: { name: string; shared?: true; ordered?: true }[];
  letters: { from: number; to: number; text: string }[];
  actions: Action[];
  /** The action that creates state 0 from nothing. */
  start: number;
  properties: Claim[];
  /** The predicates that were evaluated in every state. */
  goals: string[];
  facts: Facts[];
  /** For each state: the index of its facts, and then for each step its action and the offset of its target. */
  states: number[][];
  /** If present, `states` lacks the offsets until it is unpacked. For each action: each target less the one before. */
  targets?: number[][];
  /** Set once a search of `tern serve` has decided liveness: whether that search reached the protocol's bound. */
  bounded?: boolean;
}

export interface Action {
  /** The name of the step in addresses and lessons; unique among the steps of a state. */
  title: string;
  label: string;
  /** The values that the handler has chosen, as in "chooses s1", or how a simulated step moves the clock. */
  chosen?: string;
  /** The acting node, or -1. */
  at: number;
  /** A step that `throws` ends its run. So does a `disputed` one, on which a class and its spec disagree. */
  kind: 'protocol' | 'world' | 'failure' | 'throws' | 'disputed';
  /** The message that the step receives, loses or duplicates. */
  letter?: number;
  fate?: 'lost' | 'duplicated';
  /** The changed fields; null removes one. The field with the empty name says why the node is down. */
  sets: [node: number, field: string, text: string | null][];
  removes: number[];
  adds: number[];
  /** The changes as the terminal lists them. A start, a simulation's step and a file of Tern 2.0 have only `sets`. */
  changes?: string[];
}

/** A property of the protocol. A liveness property may come with a counterexample from the initial state. */
export interface Claim {
  name: string;
  kind: 'always' | 'sometimes' | 'eventually' | 'leadsTo' | 'noDeadlock' | 'everyStep' | 'unchecked';
  counterexample?: { steps: string[]; loop: number };
  verdict?: 'holds' | 'violated';
}

/** The truth of each property and goal in a state. */
export interface Facts {
  properties: boolean[];
  goals: boolean[];
  /** A sentence for each violation. */
  violated: string[];
  /** Whether the graph lacks some of the state's steps. */
  partial?: true;
  /** Whether the state is outside the protocol's bound, so that its steps were not explored. */
  cut?: true;
}
