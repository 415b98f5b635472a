/**
 * Computes the distance from each state of the run to the goal of the exercise. It runs one background search at a
 * time, and caches every result.
 * @import {Exercise, Found} from 'tern/types.js'
 */
import { packedOf } from 'tern/data.js';
import { search } from 'tern/search.js';
import { changed } from 'tern/state.js';
import { tight } from 'tern/words.js';

/** @typedef {{way: string[], mayBeShorter?: boolean} | {never: true} | {problem: string}} Distance */

/** The most states that the kernel expands for a hint. */
export const LIMIT = 20000;

/** @type {Map<string, Distance>} */
const known = new Map();
/** @type {{key: string, stop: (patience?: number) => void, states: number} | null} */
let asked = null;

/** @param {Exercise} exercise @param {string[]} steps */
const key = ({ model, set, repairs, rules, goal }, steps) => [model, set, repairs, rules, goal, ...steps].join('|').replace(/\s/g, '');

/**
 * Returns the distance to the goal after these steps, if it is known.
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
 * Returns the number, from 1, of the step that made the goal unreachable, if it is known.
 * @param {Exercise} exercise
 * @param {string[]} steps
 */
export function closedBy(exercise, steps) {
  const { open, closed } = border(exercise, steps);
  return closed - open === 1 ? closed : undefined;
}

/** Returns the last step after which the goal is known to be reachable, and the first after which it is known not to be. @param {Exercise} exercise @param {string[]} steps */
function border(exercise, steps) {
  const answers = steps.map((_, i) => distance(exercise, steps.slice(0, i + 1)));
  const found = answers.findIndex(a => a && 'never' in a);
  const closed = found < 0 ? steps.length : found + 1;
  let open = closed - 1;
  while (open > 0 && !(answers[open - 1] && 'way' in /** @type {Distance} */ (answers[open - 1]))) open--;
  return { open, closed };
}

/**
 * Starts the next search that is needed: for the distance to the goal from the state shown, then from the start of the
 * exercise, and then, by bisection, for the step that made the goal unreachable.
 * @param {Exercise} exercise
 * @param {string[]} steps the steps up to the state shown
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
    if (answer) known.set(question, meaning(exercise, answer));
    changed();
  });
}

/** Returns whether a search finds the goal after these steps. @param {Exercise} exercise @param {string[]} steps */
export async function leadsToGoal(exercise, steps) {
  if (!distance(exercise, steps)) {
    const answer = await search({ ...exercise, steps, situation: exercise.goal, limit: LIMIT }).answer;
    if (answer) known.set(key(exercise, steps), meaning(exercise, answer));
  }
  return 'way' in (distance(exercise, steps) ?? {});
}

/** @param {Exercise} exercise @param {Found} answer @returns {Distance} */
function meaning(exercise, answer) {
  if (answer.found) return { way: answer.way, mayBeShorter: answer.complete === false && Boolean(packedOf(exercise)) };
  if (answer.complete) return { never: true };
  return { problem: answer.problem ?? 'The search reached its limit without finding a path from here. Go back a few steps, or start again.' };
}

/** Returns the number of states that the running search has found, if a search is running. */
export const looking = () => asked?.states;
