/** The types of the kernel's results, of the page's static data, and of the page's state. */

export interface Arrival { from: string; name: string; says: string; about: string; sentIn: number; fate?: 'lost' | 'duplicated' }

/** A step that was taken. */
export interface Scene {
  n: number; title: string; label: string; reason: string; at: string;
  /** The explanation in Ceph's terms, as the command line prints it. */
  exactly?: string;
  /** The state after this step; present only in a plain trace. */
  state?: unknown;
  arrival?: Arrival; changes: string[]; sent: string[]; fate?: string;
}

export interface Dir {
  dir: string; holds: boolean; auth?: boolean; own?: boolean; owner?: string; freeze?: string | null; pins?: number;
  request?: boolean; copies?: string[];
}

export interface Migration { dir: string; peer: string; phase: string }

export interface Rank {
  name: string; state: string; instance: number; epoch: number; died: string; dirs: Dir[];
  exports: Migration[]; imports: Migration[]; waiting: string[]; durable: string[]; journal: string[];
}

export interface Letter { id: number; from: string; to: string; name: string; says: string; about: string; sentIn: number }

/** A step that can be taken. */
export interface Offer {
  title: string; action: string; label: string; reason: string; at: string;
  letter?: number | null; kind: 'protocol' | 'world' | 'failure';
}

export interface Ending { headline: string; lines: string[]; violated: string[]; plainly: string }

export interface Look {
  scenes: Scene[]; ranks: Rank[]; clients: string[]; map: string; letters: Letter[]; offers: Offer[]; ending?: Ending | null;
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

export interface Found { found: boolean; way: string[]; states: number; complete?: boolean; ms: number; problem?: string }

/** A trace of a protocol that the kernel does not know. */
export interface Plain { nodes: string[]; steps: Scene[]; initial?: unknown }

export interface Trace {
  model?: string; set?: string; repairs?: string; steps?: string[]; loop?: number; headline?: string; plain?: Plain;
}

/** A trace that a command has embedded in the page, as text or already parsed, with a description of its ending. */
export interface Given { name: string; headline: string; lines: string[]; text?: string; constants?: string; trace?: Trace }

/** The functions of the kernel, with the answers parsed. */
export interface Answers {
  catalogue(): { repairs: Repair[]; formerCounts: number[]; properties: Rule[] };
  /** Starts a run. `remedies` holds space-separated pairs `PROPERTY=REPAIR`, each naming the repair that removes a violation. */
  begin(config: string, repairs: string, rules: string, remedies: string): object;
  take(title: string): object;
  back(steps: number): object;
  look(at: number): Look;
  invariants(at: number): Rule[];
  whyNot(rank: string, at: number): Refusal[];
  waits(at: number): Wait[];
  state(at: number): unknown;
  holds(situation: string): { holds: boolean };
  complete(text: string): { from: number; words: string[] };
  know(model: string, config: string): object;
  read(name: string, text: string, config: string): Trace;
}

/** A model, the constants that differ from it (`NAME=VALUE` on a line each), the enabled repairs, and the rules that are switched off. */
export interface Setting { model: string; set: string; repairs: string; rules: string }

/** A task of a lesson or an exercise; see `tern.page.build.Task`. */
export interface Task extends Setting { rule: string; begin: string[]; goal: string; steps: number; text: string; done: string }
export interface Lesson { id: string; title: string; idea: string; parts: Record<Part, Task> }
export interface Model {
  name: string; purpose: string; config: string;
  /** The repair that removes each violation, by the name of the property. */
  repairs: Record<string, string>;
}
export interface Finding {
  id: string; title: string; task: Task;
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
export interface Data { lessons: Lesson[]; models: Model[]; findings: Finding[]; actions: Source[]; glossary: Term[] }

export type Part = 'try' | 'predict' | 'break';
export type View = 'start' | 'lesson' | 'finding' | 'free' | 'plain';

/** The part of the page's state that is stored in its address. */
export interface Place extends Setting {
  view: View;
  /** The id of the lesson or the finding. */
  id: string;
  part: Part;
  steps: string[];
  /** The number of steps that lead to the state shown. */
  at: number;
  /** The number of final steps that repeat forever; negative if the run is finite. */
  loop: number;
  /** The step on whose outcome the class is voting, or an empty string. */
  expect: string;
}

/** A task, with the part of the lesson that it belongs to. */
export interface Exercise extends Task { part: Part }

export interface Notice { text: string; detail?: string; more?: string[]; links?: { text: string; href: string }[] }

export interface Question extends Setting { steps: string[]; situation: string; limit: number }
