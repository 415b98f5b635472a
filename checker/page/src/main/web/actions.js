/**
 * The reader's actions: opening an address, taking steps, and moving through the run.
 * @import {Notice, Place, Setting} from 'tern/types.js'
 */
import { START, write } from 'tern/address.js';
import { data, model } from 'tern/data.js';
import { exerciseOf, findingOf, lessonOf, sameRules } from 'tern/exercise.js';
import { ask, catalogue } from 'tern/kernel.js';
import { finish } from 'tern/progress.js';
import { begin, follow, look, show, take } from 'tern/run.js';
import { changed, state } from 'tern/state.js';

const WAYS_ON = [{ text: 'All lessons', href: '#' }, { text: 'Free play', href: '#lesson=free' }];

/**
 * Opens a place: starts its run, takes its steps and shows the result.
 * @param {Place} asked
 * @param {Notice | null} [notice]
 */
export function open(asked, notice = null) {
  const steps = asked.steps;
  state.place = { ...asked, steps: [], at: 0 };
  Object.assign(state, { seen: null, guess: null, answer: null, plain: null, solved: false, notice });
  moment();
  const { place } = state;
  if (place.view === 'start') return arrive();
  const named = place.view === 'finding' && data.findings.find(f => Object.hasOwn(f.aliases, place.id));
  if (named) return open({ ...asked, id: named.id }, named.aliases[place.id] ? { text: named.aliases[place.id] } : notice);
  if ((place.view === 'lesson' && !lessonOf(place)) || (place.view === 'finding' && !findingOf(place))) {
    return open(START, { text: `There is no ${place.view} “${place.id}” on this page. Choose one from the lists below.` });
  }
  const exercise = exerciseOf(place);
  const own = place.model !== '';
  /** @type {Setting} */
  const setting = own ? place : exercise ?? { model: data.models[0]?.name ?? '', set: '', repairs: '', rules: '' };
  if (own && !/^Shape=/m.test(place.set) && !model(place.model)) {
    return open(START, { text: `This address asks for the model “${place.model}”, which does not exist here.`, links: WAYS_ON });
  }
  const wrong = begin(setting);
  if (wrong) return open(START, { text: `This address cannot be opened: ${wrong}`, links: WAYS_ON });
  const way = own ? steps : exercise?.begin ?? [];
  const problem = follow(way);
  const former = problem && own ? formerRepairs(asked) : undefined;
  if (former) {
    return open({ ...asked, repairs: former }, { text: 'These steps need the repairs of an earlier version of Tern, so the newer repairs are switched off.' });
  }
  if (problem) {
    const stopped = state.place.steps.length;
    state.notice = { text: `Step ${stopped + 1} of this address cannot be taken: ${way[stopped]}. The run ends before it.`, detail: problem };
  } else if (own) {
    show(asked.at);
    place.loop = asked.loop;
  }
  return arrive();
}

/**
 * Finds the repairs that `all` stood for when the address was made, for steps that a later repair forbids.
 * If no earlier version allows the steps, restores the run as far as the address's own repairs allow.
 * @param {Place} asked
 * @returns {string | undefined}
 */
function formerRepairs(asked) {
  if (!asked.repairs.startsWith('all')) return undefined;
  const { repairs, formerCounts } = catalogue();
  const allows = (/** @type {string} */ enabled) => !begin({ ...asked, repairs: enabled }) && !follow(asked.steps);
  const former = formerCounts.map(count => [asked.repairs, ...repairs.slice(count).map(it => `-${it.name}`)].join(' ')).find(allows);
  if (!former) allows(asked.repairs);
  return former;
}

/** Clears the hint and the other UI state that applied only to the previous step. */
function moment() {
  Object.assign(state, { hint: false, replayed: null, before: null });
}

/** Queries the kernel for the current state, checks the exercise, and redraws the page. */
function arrive() {
  if (state.place.model) {
    look();
    judge();
  }
  changed();
}

/** Sets `state.solved`, and records the exercise as done if the run has reached its goal. */
function judge() {
  const { place } = state;
  const exercise = exerciseOf(place);
  state.solved = false;
  if (!exercise || exercise.part === 'predict' || place.at < place.steps.length || !sameRules(exercise, place)) return;
  state.solved = ask('holds', exercise.goal).holds;
  if (state.solved) finish(place.id, place.part);
}

/** @param {string} step */
export function choose(step) {
  const before = state.seen;
  const cuts = state.place.at < state.place.steps.length;
  const problem = take(step);
  if (problem) {
    state.notice = { text: 'This step cannot be taken here.', detail: problem };
    return changed();
  }
  if (cuts) keep();
  moment();
  state.place.expect = '';
  state.notice = null;
  state.before = before;
  arrive();
  const scene = state.seen?.scenes[state.place.at - 1];
  state.said = scene ? `${scene.at}: ${scene.reason}` : '';
}

/** Adds a history entry, so that the browser's Back button restores the current run. */
export function keep() {
  history.pushState(null, '', location.hash);
}

/** @param {number} at */
export function go(at) {
  if (at < 0 || at > state.place.steps.length) return;
  moment();
  state.place.expect = '';
  show(at);
  arrive();
  const scene = (state.plain?.steps ?? state.seen?.scenes ?? [])[at - 1];
  state.said = scene ? `Step ${at} of ${state.place.steps.length}: ${scene.reason || scene.title}` : 'The beginning';
}

/** Restarts the exercise or the free play. */
export function restart() {
  const { place } = state;
  const exercise = exerciseOf(place);
  if (place.steps.length) keep();
  moment();
  begin(exercise ?? place);
  if (exercise) follow(exercise.begin);
  arrive();
  state.said = 'Started again';
}

/** Takes the steps that a search has found. @param {string[]} steps */
export function walk(steps) {
  keep();
  moment();
  follow(steps);
  arrive();
}

/** Replays the reader's steps with all rules and repairs enabled, and reports the result. */
export function replay() {
  const { place, seen } = state;
  const steps = place.steps;
  const back = { text: 'Back to your run', href: write(place) };
  keep();
  begin({ ...place, repairs: 'all', rules: '' });
  const problem = follow(steps);
  const stopped = state.place.steps.length;
  moment();
  arrive();
  const label = seen?.scenes[stopped]?.label;
  const text = problem
    ? `With all rules and repairs, your step ${stopped + 1} can no longer happen: ${label}.`
    : state.seen?.ending ? 'Even with all rules and repairs, this goes wrong.' : 'With all rules and repairs, the same steps do no harm.';
  state.replayed = { text, links: [back] };
  state.said = text;
}

/**
 * Changes the settings of free play, and replays as many of the reader's steps as are still possible.
 * @param {Partial<Setting>} other
 */
export function change(other) {
  const { place } = state;
  const steps = other.model ? [] : place.steps;
  if (place.steps.length) keep();
  moment();
  state.notice = null;
  const problem = begin({ ...place, ...other }) || follow(steps);
  if (problem) state.notice = { text: `With these settings, your step ${place.steps.length + 1} can no longer happen. The run ends before it.`, detail: problem };
  arrive();
}
