/**
 * Knows how far the goal of an exercise is from each state of the run. It asks the search in the background, one
 * question at a time, and remembers every answer.
 * @import {Exercise, Found} from 'tern/types.js'
 */
import { search } from 'tern/search.js';
import { changed } from 'tern/state.js';
import { tight } from 'tern/words.js';

/** @typedef {{way: string[]} | {never: true} | {problem: string}} Distance */

const LIMIT = 20000;

/** @type {Map<string, Distance>} */
const known = new Map();
/** @type {{key: string, stop: (patience?: number) => void, states: number} | null} */
let asked = null;

/** @param {Exercise} exercise @param {string[]} steps */
const key = ({ model, set, repairs, rules, goal }, steps) => [model, set, repairs, rules, goal, ...steps].join('|').replace(/\s/g, '');

/**
 * How far the goal is after these steps, if that is known.
 * @param {Exercise} exercise
 * @param {string[]} steps
 * @returns {Distance | undefined}
 */
export function distance(exercise, steps) {
  for (let at = steps.length; at >= 0; at--) {
    const answer = known.get(key(exercise, steps.slice(0, at)));
    if (!answer) continue;
    if ('never' in answer || at === steps.length) return answer;
    if (!('way' in answer)) continue;
    const taken = steps.slice(at);
    if (taken.every((step, i) => same(step, answer.way[i]))) return { way: answer.way.slice(taken.length) };
  }
  return undefined;
}

/** @param {string} a @param {string | undefined} b */
const same = (a, b) => tight(a) === tight(b);

/**
 * After which step the goal was out of reach, if that is known: 1 is the first step.
 * @param {Exercise} exercise
 * @param {string[]} steps
 */
export function closedBy(exercise, steps) {
  const { open, closed } = border(exercise, steps);
  return closed - open === 1 ? closed : undefined;
}

/** The last state from which the goal is known to be in reach, and the first from which it is not. @param {Exercise} exercise @param {string[]} steps */
function border(exercise, steps) {
  const answers = steps.map((_, i) => distance(exercise, steps.slice(0, i + 1)));
  const found = answers.findIndex(a => a && 'never' in a);
  const closed = found < 0 ? steps.length : found + 1;
  let open = closed - 1;
  while (open > 0 && !(answers[open - 1] && 'way' in /** @type {Distance} */ (answers[open - 1]))) open--;
  return { open, closed };
}

/**
 * Finds out what is not known yet: how far it is from here, how far it was from the beginning, and which step has put the
 * goal out of reach.
 * @param {Exercise} exercise
 * @param {string[]} steps those up to the state shown
 */
export function watch(exercise, steps) {
  const here = distance(exercise, steps);
  if (!here) return find(exercise, steps);
  if (!distance(exercise, exercise.begin)) return find(exercise, exercise.begin);
  if ('never' in here) {
    const { open, closed } = border(exercise, steps);
    if (closed - open > 1) return find(exercise, steps.slice(0, (open + closed) >> 1));
  }
  return undefined;
}

/** @param {Exercise} exercise @param {string[]} steps */
function find(exercise, steps) {
  const question = key(exercise, steps);
  if (asked?.key === question) return;
  asked?.stop(2000);
  const job = search({ ...exercise, steps, situation: exercise.goal, limit: LIMIT }, states => {
    if (asked?.key !== question) return;
    asked.states = states;
    changed();
  });
  asked = { key: question, stop: job.stop, states: 0 };
  job.answer.then(answer => {
    if (asked?.key === question) asked = null;
    if (answer) known.set(question, meaning(answer));
    changed();
  });
}

/** @param {Found} answer @returns {Distance} */
function meaning(answer) {
  if (answer.found) return { way: answer.way };
  if (answer.complete) return { never: true };
  return { problem: answer.problem ?? 'The search reached its limit without finding a path from here. Go back a few steps, or start again.' };
}

/** How many states the search has found that runs, if one runs. */
export const looking = () => asked?.states;
