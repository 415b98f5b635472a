/** The teacher's menu: links to the current state and to an exercise, a vote before each step, large type, full screen, and printing. */
import { html, nothing } from 'lit-html';
import { START, write } from 'tern/address.js';
import { classroom } from 'tern/classroom.js';
import { currentGraph, goalChoice } from 'tern/goals.js';
import { soFar } from 'tern/hint.js';
import { search } from 'tern/search.js';
import { changed, state } from 'tern/state.js';
import { LIMIT } from 'tern/tutor.js';
import { plural } from 'tern/words.js';

export const teacher = () => html`<details class="menu" @toggle=${toggled}><summary data-key="menu">For a class</summary>${classroom.open ? sheet() : nothing}</details>`;

/** @param {Event} event */
function toggled(event) {
  Object.assign(classroom, { open: /** @type {HTMLDetailsElement} */ (event.target).open, copy: '', note: '' });
  changed();
}

/** Closes the menu on Escape, or on a click outside it. @param {Event} event */
export function closeMenu(event) {
  const menu = /** @type {HTMLDetailsElement | null} */ (document.querySelector('.menu[open]'));
  if (!menu) return;
  const isInside = event.composedPath().includes(menu);
  if (event instanceof KeyboardEvent ? event.key !== 'Escape' : isInside) return;
  menu.open = false;
  if (isInside) menu.querySelector('summary')?.focus();
}

const sheet = () => html`<div class="sheet">
  ${state.place.view === 'trace' && state.place.id ? html`<p class="quiet">A link cannot hold a dropped trace, so pass on its file.</p>`
    : html`<button type="button" class="act" data-key="copy" @click=${() => copy(location.href, 'It opens the page just as it is now.')}>Copy a link to this moment</button>`}
  ${state.place.view === 'trace' ? nothing : html`<form @submit=${exercise}><label for="goal">Set an exercise from here, with the goal</label>
      ${currentGraph() ? goalChoice('goal', 'choose a goal') : html`<input id="goal" placeholder="r1 owns /a" autocapitalize="off" spellcheck="false">`}
      <label>and the words<input id="wording" placeholder="What the student should do"></label>
      <button class="act" data-key="exercise">Copy a link to the exercise</button></form>
    <button type="button" class="act" data-key="steps" ?disabled=${!state.place.at} @click=${() => copy(`- begin: ${soFar().join('; ')}`, 'Paste it into a lesson file.')}>Copy the steps for a lesson</button>`}
  ${classroom.note && classroom.address === write(state.place) ? html`<p class="quiet note">${classroom.note}${classroom.copy ? html`<input readonly aria-label="The text to copy" .value=${classroom.copy} @focus=${select}>` : nothing}</p>` : nothing}
  <label class="check"><input type="checkbox" .checked=${classroom.asks} @change=${asks}> Ask “What do you expect?” before each step</label>
  <label class="check"><input type="checkbox" .checked=${classroom.large} @change=${large}> Large type</label>
  ${document.fullscreenEnabled ? html`<button type="button" class="act" data-key="full" @click=${full}>Full screen</button>` : nothing}
  <button type="button" class="act" data-key="print" @click=${() => print()}>Print this run</button></div>`;

/** Offers a link with a goal, if a search reaches that goal from the state shown. @param {Event} event */
async function exercise(event) {
  event.preventDefault();
  const [goal, task] = ['goal', 'wording'].map(id => /** @type {HTMLInputElement} */ (document.getElementById(id)).value.trim());
  if (!goal) return tell('The exercise needs a goal.');
  const { model, set, repairs, rules } = state.place;
  const steps = soFar();
  const place = { ...START, model, set, repairs, rules, goal, task, steps, begin: steps, at: steps.length };
  tell('Searching for the goal …');
  const answer = await search({ ...place, situation: goal, limit: LIMIT }).answer;
  if (!answer?.found) return tell(answer?.problem ?? (answer?.complete ? 'The goal cannot be reached from here.' : 'The goal is too far away for hints. Take some steps towards it first.'));
  if (currentGraph() && !answer.complete) return tell('This page lacks some of the steps from here, because the task begins later. Set the exercise after the prepared steps, or use tern serve.');
  if (!answer.way.length) return tell('The goal is true here already.');
  return copy(location.href.split('#')[0] + write({ ...place, view: 'free' }), `The goal is ${plural(answer.way.length, 'step')} away.`);
}

/** @param {string} note @param {string} [text] a text that the reader can copy by hand */
function tell(note, text = '') {
  Object.assign(classroom, { note, copy: text, address: write(state.place) });
  changed();
}

/** @param {string} text @param {string} note */
async function copy(text, note) {
  try {
    await navigator.clipboard.writeText(text);
    tell(`Copied. ${note}`, text);
  } catch {
    tell(`Copy it from here. ${note}`, text);
  }
}

/** @param {Event} event */
const select = event => /** @type {HTMLInputElement} */ (event.target).select();

/** @param {Event} event */
function asks(event) {
  classroom.asks = /** @type {HTMLInputElement} */ (event.target).checked;
  if (!classroom.asks) state.place.expect = '';
  changed();
}

/** @param {Event} event */
function large(event) {
  classroom.large = /** @type {HTMLInputElement} */ (event.target).checked;
  changed();
}

function full() {
  if (document.fullscreenElement) document.exitFullscreen();
  else document.documentElement.requestFullscreen().catch(() => {});
}
