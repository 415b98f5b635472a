/**
 * The vote "What do you expect?": the class predicts the outcome of a step, and then the page takes the step.
 * @import {Look, Offer, Scene} from 'tern/types.js'
 */
import { html, nothing } from 'lit-html';
import { choose } from 'tern/actions.js';
import { write } from 'tern/address.js';
import { classroom } from 'tern/classroom.js';
import { soFar } from 'tern/hint.js';
import { line } from 'tern/prose.js';
import { changed, state } from 'tern/state.js';
import { isHidden } from 'tern/step.js';
import { capital, node, tight } from 'tern/words.js';

/** The possible outcomes of a step. Exactly one applies. */
const OUTCOMES = [
  (/** @type {string} */ who) => `${who} sends a message`,
  (/** @type {string} */ who) => `${who} changes its state but sends nothing`,
  () => 'Nothing changes',
  () => 'Something breaks',
];

/** @param {string} name */
const subject = name => capital(node(name || 'the system'));

/** Whether the last step has led to a violation that the page states, and that is new. @param {Look} seen */
function breaks(seen) {
  const texts = (/** @type {Look | null} */ it) => (!it?.ending ? [] : it.ending.violated.length ? it.ending.violated : [it.ending.headline, ...it.ending.lines]);
  const wasHidden = state.solvedAt === state.place.at;
  return !isHidden(seen) && texts(seen).some(it => wasHidden || !texts(state.before).includes(it));
}

/** @param {Scene} scene @param {Look} seen */
function outcome(scene, seen) {
  if (breaks(seen) || scene.fate === 'DIED') return 3;
  if (scene.arrival?.fate || scene.title.endsWith('~lost')) return 2;
  if (scene.sent.length || scene.at === 'monitor') return 0;
  return scene.changes[0] === 'nothing changes' ? 2 : 1;
}

/** @param {Look} seen */
export function expect(seen) {
  const { place } = state;
  if (!place.expect) return told(seen);
  const offer = seen.offers.find(o => tight(o.title) === tight(place.expect));
  if (!offer) return nothing;
  const who = subject(offer.at);
  return html`<section class="expect" aria-label="What do you expect?"><h3>What do you expect?</h3><p>${question(seen, offer)}</p>
    <ul>${OUTCOMES.map((text, i) => html`<li><button type="button" class="act" data-key="vote${i}" @click=${() => vote(i)}>${text(who)}<span class="votes">${classroom.votes[i] || ''}</span></button></li>`)}</ul>
    <div class="row"><button type="button" class="go" data-key="reveal" @click=${() => reveal(offer)}>Show what happens</button>
      <button type="button" class="act" data-key="dismiss" @click=${() => dismiss()}>Choose another step</button></div></section>`;
}

/** @param {Look} seen @param {Offer} offer */
function question(seen, offer) {
  const letter = seen.letters[offer.letter ?? -1];
  if (letter && offer.mishap) return html`${letter.says} from ${line(node(letter.from), false)} to ${line(letter.to, false)}: ${offer.mishap}.`;
  return letter ? html`${line(letter.to, false)} gets ${letter.says} from ${line(node(letter.from), false)}.` : html`${line(node(offer.at), false)}: ${offer.label}.`;
}

/** @param {number} i */
function vote(i) {
  classroom.votes[i] = (classroom.votes[i] ?? 0) + 1;
  changed();
}

/** @param {Offer} offer */
function reveal(offer) {
  const steps = [...soFar(), offer.title];
  classroom.vote = { votes: classroom.votes, address: write({ ...state.place, steps, at: steps.length, loop: -1, expect: '' }) };
  classroom.votes = [];
  choose(offer.title);
}

function dismiss() {
  state.place.expect = '';
  changed();
}

/** Renders the result of the last vote while its step is shown. @param {Look} seen */
function told(seen) {
  const scene = seen.scenes[state.place.at - 1];
  if (classroom.vote?.address !== write(state.place) || !scene) return nothing;
  const { votes } = classroom.vote;
  const right = outcome(scene, seen);
  const all = votes.reduce((sum, n) => sum + (n || 0), 0);
  return html`<p class="verdict"><b>${OUTCOMES[right](subject(scene.at))}.${all ? ` ${votes[right] || 0} of ${all} expected it.` : ''}</b></p>`;
}
