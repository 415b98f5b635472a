/**
 * Renders the messages in flight: one pipe for each channel between two servers, with the next message at the receiver's end.
 * @import {Letter, Look, Offer, Rank} from 'tern/types.js'
 */
import { html, nothing } from 'lit-html';
import { hinted, pick } from 'tern/choice.js';
import { configOf } from 'tern/data.js';
import { ask } from 'tern/kernel.js';
import { chip } from 'tern/prose.js';
import { state } from 'tern/state.js';

/** @param {Look} seen */
export function mail(seen) {
  const pipes = seen.ranks.flatMap((from, i) => seen.ranks.map((to, j) => pipe(seen, from, to, i, j)));
  const some = pipes.some(p => p !== nothing);
  return html`<section class="under" aria-label="Messages in flight"><h3>Messages in flight</h3>
    ${some ? html`<div class="wires n${seen.ranks.length}">${pipes}</div>` : html`<p class="quiet">No messages.</p>`}</section>`;
}

/** Whether the model allows more than one export attempt, so that messages must show their attempt number. */
const manyAttempts = () => Number([...configOf(state.place).matchAll(/^MaxExports=(\d+)/gm)].pop()?.[1]) > 1;

/** @param {Look} seen @param {Rank} from @param {Rank} to @param {number} i @param {number} j */
function pipe(seen, from, to, i, j) {
  const letters = seen.letters.filter(l => l.from === from.name && l.to === to.name);
  if (!letters.length) return nothing;
  const right = i < j;
  const [left, other] = right ? [from, to] : [to, from];
  const arrow = html`<i aria-hidden="true">${right ? '→' : '←'}</i>`;
  return html`<div class="wire ${right ? 'right' : 'left'} from${Math.min(i, j)} to${Math.max(i, j)}">${chip(left.name)}${arrow}
    <ol aria-label="Messages from ${from.name} to ${to.name}, next first">${letters.map((l, n) => html`<li>${letter(seen, l, n === 0)}</li>`)}</ol>
    ${arrow}${chip(other.name)}</div>`;
}

/** @param {Look} seen @param {Letter} l @param {boolean} first */
function letter(seen, l, first) {
  const here = seen.offers.filter(o => o.letter === l.id);
  const arrives = here.find(o => !/~[a-z]+$/.test(o.title));
  const attempt = manyAttempts() || /\bt[2-9]/.test(l.name) ? /\bt\d+/.exec(l.name)?.[0] : undefined;
  const text = html`“${l.says}”${attempt ? html`<sup title="Attempt ${attempt.slice(1)}">${attempt}</sup>` : nothing}`;
  const name = `${l.name} ${l.about}`;
  return html`${arrives
    ? html`<button type="button" class="letter ${hinted(arrives) ? 'hint' : ''}" data-take=${arrives.title} data-key=${'o' + arrives.title} title="${name}: ${arrives.reason}"
        @click=${(/** @type {MouseEvent} */ e) => pick(arrives, e)}>${text}${arrives.action.startsWith('Handle') ? html`<span class="unseen"> arrives</span>` : html`<small> ${arrives.label}</small>`}</button>`
    : html`<span class="letter" title=${name}>${text}${first && !seen.ending ? html`<small> ${held(l)}</small>` : nothing}</span>`}
    ${here.filter(o => o !== arrives).map(mishap)}`;
}

/** @type {Record<string, string>} */
const MISHAPS = { lost: 'lose it', again: 'deliver it twice', ignored: 'ignore it' };

/** Renders a button that loses, duplicates or ignores a message. @param {Offer} offer */
const mishap = offer => html`<button type="button" class="mishap ${hinted(offer) ? 'hint' : ''}" data-take=${offer.title} data-key=${'o' + offer.title} title=${offer.reason}
  @click=${(/** @type {MouseEvent} */ e) => pick(offer, e)}>${MISHAPS[offer.title.split('~')[1]] ?? offer.label}</button>`;

/** Returns the reason why the first message of a channel cannot be delivered yet. @param {Letter} l */
function held(l) {
  const refusals = ask('whyNot', l.to, state.place.at);
  const one = Array.isArray(refusals) ? refusals.find(r => r.title.startsWith('Handle') && r.title.endsWith(`(${l.to}, ${l.from})`) && /epoch/.test(r.guard)) : undefined;
  return one ? `waits until ${l.to} has read the monitor’s update` : 'has to wait';
}
