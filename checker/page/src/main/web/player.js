/** The Play button: replays the run's later steps, and then takes steps of the protocol at random. */
import { html } from 'lit-html';
import { choose, go } from 'tern/actions.js';
import { task } from 'tern/hint.js';
import { changed, state } from 'tern/state.js';

const SPEEDS = [0.5, 1, 2, 3];
const MILLISECONDS = 1200;

let speed = 1;
let timer = 0;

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
  if (!seen || (!first && (state.solution?.length === place.at || (seen.ending && !task())))) return undefined;
  const of = (/** @type {string} */ kind) => seen.offers.filter(it => it.kind === kind && !it.idle);
  const offers = of('protocol').length || !first ? of('protocol') : of('world');
  return offers.length ? () => choose(offers[Math.floor(Math.random() * offers.length)].title) : undefined;
}

/** Takes a step, and plans the next. The play ends if the reader has gone back or opened something else by then. @param {boolean} first */
function tick(first) {
  if (!state.fetching) next(first)?.();
  const { place, place: { at } } = state;
  if (!next(false) && !state.fetching) return pause();
  timer = setTimeout(() => (state.place === place && place.at >= at ? tick(false) : pause()), pace());
  return changed();
}
