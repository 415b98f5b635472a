/**
 * The reader's actions: opening an address, taking steps, and moving through the run.
 * @import {Notice, Place, Setting} from 'tern/types.js'
 */
import { START, write } from 'tern/address.js';
import { busy } from 'tern/busy.js';
import { data, fileName, model, packedOf } from 'tern/data.js';
import { exerciseOf, findingOf, lessonOf, partsOf, sameRules } from 'tern/exercise.js';
import { graphOf, unpack } from 'tern/graph.js';
import { task } from 'tern/hint.js';
import { catalogue } from 'tern/kernel.js';
import { finish } from 'tern/progress.js';
import { begin, follow, holds, look, show } from 'tern/run.js';
import { extend, gap } from 'tern/server.js';
import { changed, state } from 'tern/state.js';

/** @type {Place | null} the place that was asked for last, which may be waiting for its graph to be unpacked */
let opening = null;

/**
 * Opens a place: starts its run, takes its steps and shows the result.
 * @param {Place} asked
 * @param {Notice | null} [notice]
 * @returns {void}
 */
export function open(asked, notice = null) {
  opening = asked;
  if (asked.view === 'start') return enter(asked, notice);
  const named = asked.view === 'finding' && data.findings.find(f => Object.hasOwn(f.aliases, asked.id));
  if (named) return open({ ...asked, id: named.id }, named.aliases[asked.id] ? { text: named.aliases[asked.id] } : notice);
  const lesson = lessonOf(asked);
  if (asked.view !== 'free' && !lesson && !findingOf(asked)) return refuse(`There is no ${asked.view} “${asked.id}” on this page.`);
  if (lesson && !lesson.parts[asked.part]) return open({ ...asked, part: partsOf(lesson)[0] }, notice);
  const own = asked.model !== '';
  const moved = own && !data.graphs.some(it => it.model === asked.model) && data.graphs.find(it => fileName(it.model) === fileName(asked.model));
  if (moved) return open({ ...asked, model: moved.model }, notice);
  const exercise = asked.goal ? null : exerciseOf(asked);
  const setting = own ? asked : exercise ?? { ...asked, ...firstModel() };
  const packed = packedOf(setting);
  const variant = own && !packed && !asked.set && data.graphs.find(it => it.whole && it.model === asked.model);
  if (variant) return open({ ...asked, set: variant.set }, notice);
  if (packed && !graphOf(packed)) return void unpack(packed).then(() => opening === asked && open(asked, notice), damaged);
  if (fetching(asked, asked.steps, () => opening === asked && open(asked, notice), (problem, known) => opening === asked && open({ ...asked, steps: asked.steps.slice(0, known), loop: -1 }, problem))) return undefined;
  if (!packed && !model(setting.model) && !(data.models.length && /^Shape=/m.test(setting.set))) {
    return refuse(`This address asks for the model “${setting.model}”${setting.set ? ` with ${setting.set.replaceAll('\n', ', ')}` : ''}, which does not exist here.`);
  }
  enter(asked, notice);
  const updated = { ...asked, set: exercise?.set ?? '' };
  // An earlier version of the task may have had other constants.
  if (own && exercise && !packed && asked.set !== updated.set && sameRules(updated, exercise) && allows(updated)) return open(updated, notice);
  const wrong = begin(setting) || (asked.goal && holds(asked.goal, 0).problem);
  if (wrong) return refuse(`This address cannot be opened: ${wrong}`);
  const way = own ? asked.steps : exercise?.begin ?? [];
  const problem = follow(way);
  const former = problem && own ? formerRepairs(asked) : undefined;
  if (former) {
    return open({ ...asked, repairs: former }, { text: 'These steps need the repairs of an earlier version of Tern, so the newer repairs are switched off.' });
  }
  if (problem) {
    const stopped = state.place.steps.length;
    const more = way.map((step, i) => `step ${i + 1} (unchecked): ${step}`).slice(stopped);
    state.notice = { text: `Step ${stopped + 1} of this address cannot be taken: ${way[stopped]}. The run ends before it.`, detail: problem, more };
  } else if (own) {
    show(asked.at);
    state.place.loop = asked.loop;
  }
  return arrive();
}

/**
 * Starts to fetch the states along a run from `tern serve`, and returns whether the page lacks any.
 * @param {Setting} setting @param {string[]} steps
 * @param {() => void} done
 * @param {(problem: Notice, known: number) => void} failed also receives the number of steps that can be taken
 */
function fetching(setting, steps, done, failed) {
  const graph = graphOf(packedOf(setting));
  if (!graph || !gap(graph, steps)) return false;
  state.fetching = true;
  busy('Waiting for tern serve …', extend(graph, steps)).finally(() => (state.fetching = false))
    .then(done, error => failed({ text: 'Tern cannot compute the next steps.', detail: error.message }, gap(graph, steps)?.index ?? 0));
  return true;
}

/** Begins the run of a place, and returns whether all its steps are possible. @param {Place} place */
const allows = place => !begin(place) && !follow(place.steps);

/** Reports a graph that cannot be unpacked. */
export const damaged = () => refuse('The states of this protocol cannot be read. The file is damaged, or this browser is too old.');

/** Returns the model that free play starts with. */
function firstModel() {
  const { model: name, set } = data.graphs.find(it => it.whole && !data.models.length) ?? { model: data.models[0]?.name ?? '', set: '' };
  return { model: name, set };
}

/** Shows the start screen with a notice. @param {string} text */
const refuse = text => open(START, { text });

/** Moves to a place, without a run yet. @param {Place} place @param {Notice | null} notice */
export function enter(place, notice) {
  Object.assign(state, { place: { ...place, steps: [], at: 0 }, seen: null, guess: null, answer: null, trace: null, solvedAt: null, hint: false, notice });
  changed();
}

/**
 * Finds the repairs that `all` stood for when the address was made, for steps that a later repair forbids.
 * If no earlier version allows the steps, restores the run as far as the address's own repairs allow.
 * @param {Place} asked
 * @returns {string | undefined}
 */
function formerRepairs(asked) {
  if (!asked.repairs.startsWith('all') || packedOf(asked)) return undefined;
  const { repairs, formerCounts } = catalogue();
  const former = formerCounts.map(count => [asked.repairs, ...repairs.slice(count).map(it => `-${it.name}`)].join(' ')).find(it => allows({ ...asked, repairs: it }));
  if (!former) allows(asked);
  return former;
}

/** Queries the engine for the current state, checks the exercise, and redraws the page. @param {boolean} [next] whether the run has moved on by one step */
function arrive(next = false) {
  state.hint = false;
  look(next);
  judge();
  changed();
}

/** Finds the step at which the run has reached the goal of the exercise, and records the exercise as done. */
function judge() {
  const { place } = state;
  const exercise = task();
  state.solvedAt = null;
  for (let at = exercise?.begin.length ?? 0; exercise && at <= place.at && state.solvedAt === null; at++) {
    if (holds(exercise.goal, at).holds) state.solvedAt = at;
  }
  if (state.solvedAt !== null && place.id) finish(place.id, place.part);
}

/** @param {string} step @returns {void} */
export function choose(step) {
  const { at, steps } = state.place;
  if (state.place.view === 'trace') return go(at + 1);
  const address = write(state.place);
  if (fetching(state.place, [...steps.slice(0, at), step], () => write(state.place) === address && choose(step), notice => {
    state.notice = notice;
    changed();
  })) return undefined;
  const cuts = at < steps.length;
  const problem = follow([step]);
  if (problem) {
    state.notice = { text: 'This step cannot be taken here.', detail: problem };
    return changed();
  }
  if (cuts) keep();
  state.place.expect = '';
  return arrive(true);
}

/** Adds a history entry, so that the browser's Back button restores the current run. */
export function keep() {
  history.pushState(null, '', location.hash);
}

/** @param {number} at */
export function go(at) {
  if (at < 0 || at > state.place.steps.length || state.place.view === 'start') return;
  const next = at === state.place.at + 1 && state.seen !== null;
  state.place.expect = '';
  show(at);
  arrive(next);
}

/** Restarts the exercise or the free play. */
export function restart() {
  if (state.place.steps.length) keep();
  startOver();
}

function startOver() {
  const { place } = state;
  const exercise = exerciseOf(place);
  if (exercise && !sameRules(exercise, place)) return open({ ...START, view: place.view, id: place.id, part: place.part });
  begin(place);
  if (exercise) follow(exercise.begin);
  return arrive();
}

/**
 * Takes the steps that a search has found.
 * @param {string[]} steps
 * @param {{loop?: number, anew?: boolean}} [how] the number of final steps that repeat forever, and whether they replace the run
 */
export function walk(steps, { loop = -1, anew = false } = {}) {
  keep();
  if (anew) startOver();
  follow(steps);
  state.place.loop = loop;
  arrive();
}

/** Replays the reader's steps with all rules and repairs enabled, and reports the result. @param {string} remedy the words for the difference */
export function replay(remedy) {
  const { place, seen } = state;
  const steps = place.steps;
  const back = { text: 'Back to your run', href: write(place) };
  keep();
  begin({ ...place, repairs: 'all', rules: '' });
  const problem = follow(steps);
  const stopped = state.place.steps.length;
  arrive();
  const label = seen?.scenes[stopped]?.label;
  const text = problem
    ? `With ${remedy}, your step ${stopped + 1} can no longer happen: ${label}.`
    : state.seen?.ending ? `Even with ${remedy}, this goes wrong.` : `With ${remedy}, the same steps do no harm.`;
  state.replayed = { text, links: [back] };
}

/**
 * Changes the settings of free play, and replays as many of the reader's steps as are still possible.
 * @param {Partial<Setting>} other
 */
export function change(other) {
  const steps = other.model ? [] : state.place.steps;
  if (state.place.steps.length) keep();
  enter({ ...state.place, ...other }, null);
  const reason = other.rules === undefined ? undefined : 'The rule forbids the step.';
  const wrong = begin(state.place);
  if (wrong || follow(steps)) state.notice = { text: `With these settings, your step ${state.place.steps.length + 1} can no longer happen. The run ends before it.`, detail: wrong || reason };
  arrive();
}
