/** What the kernel answers, what the page's data holds, and what the page shows. */

export interface Arrival { from: string; name: string; says: string; about: string; sentIn: number }

/** A step that was taken. */
export interface Scene {
  n: number; title: string; label: string; reason: string; at: string;
  /** The reason in Ceph's terms, as the terminal has it. */
  exactly?: string;
  /** In a plain trace: the state after it. */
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

/** Somebody cannot go on with a task. */
export interface Wait {
  who: string; task: string; what: string;
  /** How it ends, and whether it does. */
  ending: string; ends: boolean;
  /** A deadlock: each of them waits for the next, and the last for the first. */
  circle: string[];
}

/** What might happen, and the guard because of which it cannot. */
export interface Refusal { title: string; guard: string }

export interface Found { found: boolean; way: string[]; states: number; complete?: boolean; ms: number; problem?: string }

/** A trace of a protocol that the kernel does not know. */
export interface Plain { nodes: string[]; steps: Scene[]; initial?: unknown }

export interface Trace {
  model?: string; set?: string; repairs?: string; steps?: string[]; loop?: number; headline?: string; plain?: Plain;
}

/** What a command has put into the page: the text of a trace, or the trace itself, and how it ends. */
export interface Given { name: string; headline: string; lines: string[]; text?: string; constants?: string; trace?: Trace }

/** The functions of the kernel, with the answers parsed. */
export interface Answers {
  catalogue(): { repairs: Repair[]; properties: Rule[] };
  /** `remedies`: which repair removes which violation, `PROPERTY=REPAIR` with blanks between them. */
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

/** A model, the constants that differ from it (`NAME=VALUE` on a line each), the repairs in force, and the rules taken away. */
export interface Setting { model: string; set: string; repairs: string; rules: string }

/** As `tern.page.build.Task` has it. */
export interface Task extends Setting { rule: string; begin: string[]; goal: string; steps: number; text: string; done: string }
export interface Lesson { id: string; title: string; idea: string; parts: Record<Part, Task> }
export interface Model {
  name: string; purpose: string; config: string;
  /** Which repair removes which violation. */
  repairs: Record<string, string>;
}
export interface Finding {
  id: string; title: string; task: Task;
  /** Whether Ceph still has it. */
  today: string;
  /** What an operator sees of it. */
  seen: string;
}
/** Where an action is: in the spec, in the kernel, and in Ceph. */
export interface Source { name: string; module: string; method: string; ceph: string }
export interface Term { word: string; meaning: string }
export interface Data { lessons: Lesson[]; models: Model[]; findings: Finding[]; actions: Source[]; glossary: Term[] }

export type Part = 'try' | 'predict' | 'break';
export type View = 'start' | 'lesson' | 'finding' | 'free' | 'plain';

/** All that the address holds. */
export interface Place extends Setting {
  view: View;
  /** The lesson or the finding. */
  id: string;
  part: Part;
  steps: string[];
  /** How many of the steps are shown. */
  at: number;
  /** How many of the last steps are repeated for ever; less than 0 if the run ends. */
  loop: number;
  /** A step that the class is asked about. */
  expect: string;
}

/** What the reader is to do. */
export interface Exercise extends Task { part: Part }

export interface Notice { text: string; detail?: string; more?: string[]; links?: { text: string; href: string }[] }

export interface Question extends Setting { steps: string[]; situation: string; limit: number }
