/** The types of the kernel's results, of the page's static data, and of the page's state. */
import type { Claim, Packed } from 'tern/packed.js';

export interface Arrival { from: string; name: string; says: string; about: string; sentIn: number; fate?: 'lost' | 'duplicated' }

/** A step that was taken. */
export interface Scene {
  n: number; title: string; label: string; reason: string; at: string;
  /** The explanation in Ceph's terms, as the command line prints it. */
  exactly?: string;
  /** The state after this step; present only in a plain trace. */
  state?: unknown;
  arrival?: Arrival; changes: string[]; sent: string[]; fate?: string;
  /** The values that the step's handler has chosen, as in "chooses s1", or how a simulated step moves the clock. */
  chosen?: string;
  /** Whether the step throws an exception instead of taking effect. */
  throws?: boolean;
  /** Whether the step delivers a message that has no effect. */
  ignored?: boolean;
  /** The journal entry that this step of a rank makes durable. */
  written?: string | null;
}

export interface Dir {
  dir: string; holds: boolean; auth?: boolean; own?: boolean; owner?: string; freeze?: string | null; pins?: number;
  request?: boolean; copies?: string[]; caps?: string[];
}

export interface Migration { dir: string; peer: string; phase: string }

export interface Rank {
  name: string; state: string; instance: number; epoch: number; died: string; dirs: Dir[];
  exports: Migration[]; imports: Migration[]; waiting: string[];
  /** The journal's entries on disk. The kernel reports only their net effect, which `ceph.js` replaces with the entries. */
  durable: string[];
  /** The entries that are not on disk yet. */
  journal: string[];
}

/** A message in flight. `says` is its text for the reader; in Ceph's protocol, `name` and `about` are its type and subject. */
export interface Letter {
  id: number; from: string; to: string; name: string; says: string; about: string; sentIn: number;
  /** Whether the message has been delivered before, on a network that keeps every message. */
  delivered?: boolean;
  /** The export attempt that the message belongs to, if there can be several. */
  attempt?: string;
}

/** A step that can be taken. */
export interface Offer {
  title: string; label: string; reason: string; at: string;
  letter?: number | null; kind: 'protocol' | 'world' | 'failure';
  /** The button's text, if the step treats its message in a faulty way. */
  mishap?: string;
  /** What sets the step apart from the other outcomes of its event. */
  choice?: string;
  /** A remark on the delivery of the message. */
  note?: string;
  /** Whether the step leaves the state as it is. */
  idle?: boolean;
}

export interface Ending { headline: string; lines: string[]; violated: string[]; plainly: string }

/** A participant of the protocol. A rank of Ceph is drawn from `rank`, and any other node from its fields. */
export interface Node {
  name: string; status: string; down: boolean; fields: [name: string, text: string][]; rank?: Rank;
  /** Whether the node has no colour of its own, like Ceph's monitor. */
  neutral?: boolean;
  /** Whether the node receives each sender's messages in order. */
  ordered?: boolean;
}

/** All steps of the run, and one of its states. */
export interface Look {
  scenes: Scene[]; nodes: Node[]; letters: Letter[]; offers: Offer[]; ending?: Ending | null;
  /** Values that belong to no node. */
  shared: Node[];
  /** A number for each enum constant, which selects the style of its badge. */
  constants?: Map<string, number>;
  properties: (Claim & { value: boolean })[];
  /** Whether the protocol may have more steps here than the page knows. */
  partial?: boolean;
  /** Whether the state is outside the protocol's bound. */
  cut?: boolean;
  /** Whether an exception has kept a state machine or a spec from listing its steps. */
  unlisted?: boolean;
}

/** Executes one run of a protocol: with Ceph's kernel, on an explored graph, or along a recorded trace. */
export interface Engine {
  /** Appends a step to the run. Returns an error message, or an empty string on success. */
  take(title: string): string;
  /** Truncates the run. */
  back(steps: number): void;
  look(at: number): Look;
  /** Evaluates a predicate after some steps of the run. */
  holds(goal: string, at: number): { holds?: boolean; problem?: string };
}

export interface Repair { name: string; sentence: string; ceph: string }
export interface Rule { name: string; sentence: string; holds?: boolean }

/** A condition that a rank is waiting for before it can continue a task. */
export interface Wait {
  who: string; task: string; what: string;
  /** A description of how the wait ends, and whether it can end. */
  ending: string; ends: boolean;
  /** Whether the search reached its state limit before it found an answer. */
  undecided: boolean;
  /** The ranks in a deadlock cycle: each waits for the next, and the last for the first. */
  circle: string[];
}

/** A disabled action, and the guard that fails. */
export interface Refusal { title: string; guard: string }

export interface Found { found: boolean; way: string[]; states: number; complete?: boolean; bounded?: boolean; threw?: boolean; ms?: number; problem?: string }

/** A trace of a protocol that the kernel does not know. */
export interface Plain { nodes: string[]; steps: Scene[]; initial?: unknown }

export interface Trace {
  model?: string; set?: string; repairs?: string; steps?: string[]; loop?: number; headline?: string; unchecked?: string[]; plain?: Plain;
}

/** A trace that a command has embedded in the page, with a description of its ending. */
export interface Given { name: string; headline: string; lines: string[]; text: string; constants?: string; goal?: string }

/** The functions of the kernel, with the answers parsed. */
export interface Answers {
  catalogue(): { repairs: Repair[]; formerCounts: number[]; properties: Rule[] };
  /** Starts a run. `remedies` holds space-separated pairs `PROPERTY=REPAIR`, each naming the repair that removes a violation. */
  begin(config: string, repairs: string, rules: string, remedies: string): object;
  take(title: string): object;
  back(steps: number): object;
  look(at: number): Pick<Look, 'scenes' | 'letters' | 'ending'> & { ranks: Rank[]; clients: { name: string; caps: string[] }[]; map: string; offers: (Offer & { action: string })[] };
  invariants(at: number): Rule[];
  whyNot(rank: string, at: number): Refusal[];
  waits(at: number): Wait[];
  state(at: number): unknown;
  holds(situation: string, at: number): { holds: boolean };
  complete(text: string): { from: number; words: string[] };
  know(model: string, config: string): object;
  read(name: string, text: string, config: string): Trace;
}

/** A model, the constants that differ from it (`NAME=VALUE` on a line each), the enabled repairs, and the rules that are switched off. */
export interface Setting { model: string; set: string; repairs: string; rules: string }

/** Markdown as a tree: a text, or a tag followed by its children. A link has its address first, `olFrom` its first number, and a fenced block its caption last. */
export type Prose = string | Markup;
export interface Markup extends Array<Prose> { 0: string }

/** A task of a lesson or an exercise. `steps` is the length of a shortest path from `begin` to the goal, or -1. */
export interface Task extends Setting { rule: Prose[]; begin: string[]; goal: string; steps: number; text: Prose[]; done: Prose[] }
export interface Lesson {
  id: string; label: string; title: string; idea: Prose[];
  parts: Partial<Record<Part, Task>>; concept?: { name: string; text: Prose[] };
}
export interface Model {
  name: string; purpose: string; config: string;
  /** The repair that removes each violation, by the name of the property. */
  repairs: Record<string, string>;
}
export interface Finding {
  id: string; title: string; consequence: string; task: Task;
  group: string;
  /** The difficulty, from 1 to 3. */
  level: number;
  /** The name of the finding, as the commands take it. */
  name: string;
  /** The evidence on real Ceph, in a few words. */
  evidence: string;
  /** The names of findings that open this exercise, each with a notice, which may be empty. */
  aliases: Record<string, string>;
  /** The symptoms that an operator would see. */
  seen: string;
}
/** The location of an action in the spec, in the kernel, and in Ceph. */
export interface Source { name: string; module: string; method: string; ceph: string }
export interface Term { word: string; meaning: string }
export interface Data {
  /** The name of the protocol; empty in the built-in course. */
  title: string;
  /** The address to open if the page is given none. */
  open: string;
  /** Present if `tern serve` computes the states of the graph on demand. */
  served?: true;
  lessons: Lesson[]; graphs: Packed[]; models: Model[]; findings: Finding[]; actions: Source[]; glossary: Term[];
}

export type Part = 'try' | 'predict' | 'break';
export type View = 'start' | 'lesson' | 'finding' | 'free' | 'trace';

/** The part of the page's state that is stored in its address. */
export interface Place extends Setting {
  view: View;
  /** The id of the lesson, the finding or the dropped trace. */
  id: string;
  part: Part;
  steps: string[];
  /** The number of steps that lead to the state shown. */
  at: number;
  /** The number of final steps that repeat forever; negative if the run is finite. */
  loop: number;
  /** The step on whose outcome the class is voting, or an empty string. */
  expect: string;
  /** The goal that a link sets in free play, or an empty string. */
  goal: string;
  /** The wording of that goal. */
  task: string;
  /** The steps that the link has prepared. */
  begin: string[];
}

/** A task, with the part of the lesson that it belongs to. */
export interface Exercise extends Task { part: Part }

export interface Notice { text: string; detail?: string; more?: string[]; links?: { text: string; href: string }[] }

export interface Question extends Setting { steps: string[]; situation: string; limit: number }
