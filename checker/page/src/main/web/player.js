/** The Play button: replays the run's later steps, and then takes steps of the protocol at random. In a task, it keeps the goal reachable. */
import { html } from 'lit-html';
import { choose, go } from 'tern/actions.js';
import { soFar, task } from 'tern/hint.js';
import { changed, isSolved, state } from 'tern/state.js';
import { leadsToGoal } from 'tern/tutor.js';

const SPEEDS = [0.5, 1, 2, 3];
const MILLISECONDS = 1200;

let speed = 1;
let timer = 0;

/** The notice that was shown when the play began. A new one, such as that of a silent server, ends the play. */
let known = state.notice;

/** Returns the time between two steps, in milliseconds. */
export const pace = () => MILLISECONDS / speed;

export const player = () => html`<button type="button" class="go play" data-key="play" ?disabled=${!timer && !next(true)} @click=${() => (timer ? pause() : tick(true))}>${timer ? 'Pause' : 'Play'}</button>
  <select class="speed" data-key="speed" aria-label="Speed" @change=${(/** @type {Event} */ event) => (speed = Number(/** @type {HTMLSelectElement} */ (event.target).value))}>
    ${SPEEDS.map(it => html`<option value=${it} .selected=${it === speed}>${it}×</option>`)}</select>`;

function pause() {
  clearTimeout(timer);
  timer = 0;
  changed();
}

/**
 * Returns a function that takes the next step, if there is one. Failures are left to the reader, and so are optional
 * steps, unless nothing else can start the play.
 * @param {boolean} first
 */
function next(first) {
  const { place, seen } = state;
  if (place.at < place.steps.length) return () => go(place.at + 1);
  if (place.view === 'trace') return first && place.at ? () => go(0) : undefined;
  if (!seen || (!first && (state.solvedAt === place.at || (seen.ending && !task())))) return undefined;
  const of = (/** @type {string} */ kind) => seen.offers.filter(it => it.kind === kind && !it.idle);
  const offers = of('protocol').length || !first ? of('protocol') : of('world');
  return offers.length ? () => takeOneOf(offers.map(it => it.title)) : undefined;
}

/** Takes one of these steps at random. If each would make a task's goal unreachable, pauses and gives a hint instead. @param {string[]} titles */
async function takeOneOf(titles) {
  const [exercise, steps, { place }, playing] = [task(), soFar(), state, timer];
  const guarded = exercise && !isSolved() && await leadsToGoal(exercise, steps);
  const isCurrent = () => state.place === place && place.at === steps.length && timer === playing;
  while (titles.length && isCurrent()) {
    const [title] = titles.splice(Math.floor(Math.random() * titles.length), 1);
    if ((!guarded || await leadsToGoal(exercise, [...steps, title])) && isCurrent()) return choose(title);
  }
  if (timer !== playing) return undefined;
  state.hint = isCurrent();
  return pause();
}

/** Takes a step, and plans the next. The play ends if the reader has gone back or opened something else by then. @param {boolean} first */
async function tick(first) {
  if (!first && state.notice && state.notice !== known) return pause();
  known = state.notice;
  const playing = timer = setTimeout(changed); // shows Pause while a search checks the step
  if (!state.fetching) await next(first)?.();
  if (timer !== playing) return undefined;
  const { place, place: { at } } = state;
  if (!next(false) && !state.fetching) return pause();
  timer = setTimeout(() => (state.place === place && place.at >= at ? tick(false) : pause()), pace());
  return changed();
}
