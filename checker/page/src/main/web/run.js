/**
 * The run that the reader builds. The kernel holds the same steps; `place.at` says which state is shown.
 * @import {Setting} from 'tern/types.js'
 */
import { configOf, model } from 'tern/data.js';
import { ask } from 'tern/kernel.js';
import { state } from 'tern/state.js';

/**
 * Starts a new run with these settings.
 * @param {Setting} setting
 * @returns {string} an error message, or an empty string on success
 */
export function begin(setting) {
  const { model: name, repairs, rules, set } = setting;
  const remedies = Object.entries(model(name)?.repairs ?? {}).map(([property, repair]) => `${property}=${repair}`);
  Object.assign(state.place, { model: name, repairs, rules, set, steps: [], at: 0, loop: -1 });
  state.before = null;
  return ask('begin', configOf(setting), repairs, rules, remedies.join(' ')).problem ?? '';
}

/**
 * Takes a step from the state shown, and discards any later steps of the run.
 * @param {string} title
 * @returns {string} an error message, or an empty string on success
 */
export function take(title) {
  const { place } = state;
  const later = place.steps.slice(place.at);
  if (later.length) ask('back', place.at);
  const { problem } = ask('take', title);
  if (problem) {
    later.forEach(step => ask('take', step));
    return problem;
  }
  place.steps = [...place.steps.slice(0, place.at), title];
  place.at++;
  place.loop = -1;
  return '';
}

/**
 * Takes these steps in order, and stops at the first that is not possible.
 * @param {string[]} steps
 * @returns {string} the error message for that step, or an empty string if all were taken
 */
export function follow(steps) {
  for (const step of steps) {
    const problem = take(step);
    if (problem) return problem;
  }
  return '';
}

/** @param {number} at */
export function show(at) {
  state.place.at = Math.max(0, Math.min(at, state.place.steps.length));
}

export function look() {
  state.seen = ask('look', state.place.at);
}
