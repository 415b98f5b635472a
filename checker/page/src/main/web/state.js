/**
 * The state of the page. `place` is stored in the address; the other fields are transient.
 * @import {Found, Look, Notice, Place} from 'tern/types.js'
 */
import { START } from 'tern/address.js';

/** @type {(() => void)[]} */
const listeners = [];
let due = false;

export const state = {
  /** @type {Place} */
  place: START,
  /** @type {Look | null} the view of the state after `place.at` steps */
  seen: null,
  /** @type {Look | null} the view before the last step, for highlighting changes */
  before: null,
  /** @type {number | null} the number of steps after which the run first reaches the goal of the exercise, if that is not after the state shown */
  solvedAt: null,
  /** Whether the reader has asked for a hint here. */
  hint: false,
  /** @type {boolean | null} the reader's prediction of whether the goal is reachable */
  guess: null,
  /** @type {Found | null} */
  answer: null,
  /** @type {Notice | null} the result of a replay with all rules and repairs enabled */
  replayed: null,
  /** @type {Notice | null} Like `replayed`, it is shown only with the run that it was made for; see `statement.js`. */
  notice: null,
  /** @type {{name: string, headline: string, lines: string[], failing?: number} | null} the description of the trace that is shown, with the number of the step at which it fails */
  trace: null,
  /** Whether the page is waiting for states from `tern serve`. */
  fetching: false,
};

/** Whether the run has reached the goal of the exercise, in the state shown or before it. */
export const isSolved = () => state.solvedAt !== null;

/** Schedules a redraw. Several calls in the same task cause only one. */
export function changed() {
  if (due) return;
  due = true;
  queueMicrotask(() => {
    due = false;
    listeners.forEach(listener => listener());
  });
}

/** @param {() => void} listener */
export const onChange = listener => listeners.push(listener);
