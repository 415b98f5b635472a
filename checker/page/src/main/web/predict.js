/**
 * The "Predict" part of a lesson: the reader guesses whether a situation is reachable, and then a search decides.
 * @import {Exercise} from 'tern/types.js'
 */
import { html, nothing } from 'lit-html';
import { walk } from 'tern/actions.js';
import { conclusion } from 'tern/conclusion.js';
import { finish } from 'tern/progress.js';
import { search } from 'tern/search.js';
import { changed, state } from 'tern/state.js';
import { covered, plural, tight } from 'tern/words.js';

let states = 0;
/** @type {ReturnType<typeof search> | null} */
let job = null;

/** @param {Exercise} exercise */
export function predict(exercise) {
  const choice = (/** @type {boolean} */ yes, /** @type {string} */ text) => html`<button type="button" class="act" data-key=${text} aria-pressed=${state.guess === yes}
    @click=${() => guess(exercise, yes)}>${text}</button>`;
  return html`<div class="row">${choice(true, 'Yes, it can happen')}${choice(false, 'No, never')}</div>
    ${state.guess !== null && !state.answer ? html`<p class="verdict">Trying every order of events … ${states.toLocaleString('en')} states</p>` : nothing}
    ${state.answer ? verdict(exercise) : nothing}`;
}

/** @param {Exercise} exercise @param {boolean} yes */
async function guess(exercise, yes) {
  state.guess = yes;
  if (state.answer) return mark();
  const { place } = state;
  job?.stop();
  states = 0;
  const own = job = search({ ...exercise, steps: exercise.begin, situation: exercise.goal, limit: 200000 }, found => {
    states = found;
    changed();
  });
  changed();
  const answer = await own.answer;
  if (!answer || state.place !== place) return;
  state.answer = answer;
  mark();
}

/** Records the prediction as done if it is right. */
function mark() {
  if (state.answer?.found === state.guess) finish(state.place.id, state.place.part);
  changed();
}

/** @param {Exercise} exercise */
function verdict(exercise) {
  const { answer, guess: yes, place } = state;
  if (!answer) return nothing;
  if (answer.problem || (!answer.found && !answer.complete)) return html`<p class="verdict">${answer.problem ?? 'There are too many states for the browser to check.'}</p>`;
  const length = answer.way.length;
  return html`<div class="verdict ${answer.found === yes ? 'good' : 'other'}"><p><b>${answer.found === yes ? 'Right.' : 'Wrong.'}</b>
      ${answer.found ? `This can happen, after ${plural(length, 'step')}.` : `This never happens ${exercise.begin.length ? 'from here' : 'in this model'}: ${covered(answer)}.`}
      ${answer.found === yes ? nothing : 'Choose the right answer to complete this part.'}</p>
    ${conclusion(exercise, answer.found && tight(place.steps.join()) !== tight([...exercise.begin, ...answer.way].join()) ? html`<button type="button" class="act" data-key="way" @click=${() => walk(answer.way, { anew: true })}>Show me</button>` : nothing)}</div>`;
}
