/**
 * The run that the reader builds. An engine holds the same steps; `place.at` says which state is shown.
 * @import {Engine, Setting} from 'tern/types.js'
 */
import { ceph } from 'tern/ceph.js';
import { packedOf } from 'tern/data.js';
import { graphOf } from 'tern/graph.js';
import { state } from 'tern/state.js';
import { Walker } from 'tern/walker.js';

/** @type {Engine} */
let engine;

/**
 * Starts a new run with these settings. If they name a graph, it must have been unpacked.
 * @param {Setting} setting
 * @returns {string} an error message, or an empty string on success
 */
export function begin(setting) {
  const { model, repairs, rules, set } = setting;
  const graph = graphOf(packedOf(setting));
  const started = graph ? new Walker(graph) : ceph(setting);
  Object.assign(state.place, { model, repairs, rules, set });
  if (typeof started === 'string') return started;
  use(started);
  return '';
}

/** Starts a new run on an engine. @param {Engine} started */
export function use(started) {
  engine = started;
  Object.assign(state.place, { steps: [], at: 0, loop: -1 });
}

/**
 * Takes steps from the state shown, and stops at the first that is not possible. Any step taken discards the later
 * steps of the run.
 * @param {string[]} steps
 * @returns {string} the error message for that step, or an empty string if all were taken
 */
export function follow(steps) {
  const { place } = state;
  const later = place.steps.slice(place.at);
  if (later.length) engine.back(place.at);
  let problem = '';
  let taken = 0;
  while (taken < steps.length && !(problem = engine.take(steps[taken]))) taken++;
  if (taken) Object.assign(place, { steps: place.steps.slice(0, place.at).concat(steps.slice(0, taken)), at: place.at + taken, loop: -1 });
  else later.forEach(step => engine.take(step));
  return problem;
}

/** @param {number} at */
export function show(at) {
  state.place.at = Math.max(0, Math.min(at, state.place.steps.length));
}

/** Updates the views of the state shown and of the state before it. @param {boolean} next whether the state shown follows the one that was shown last */
export function look(next) {
  const { at } = state.place;
  state.before = next ? state.seen : at ? engine.look(at - 1) : null;
  state.seen = engine.look(at);
}

/** Evaluates a predicate after some steps of the run. @param {string} goal @param {number} at */
export const holds = (goal, at) => engine.holds(goal, at);

/** Whether the run shown is executed by Ceph's kernel. */
export const isCeph = () => Boolean(state.seen?.nodes[0]?.rank);
