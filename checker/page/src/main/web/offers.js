/**
 * Renders the possible steps as buttons.
 * @import {Look, Offer} from 'tern/types.js'
 */
import { html, nothing } from 'lit-html';
import { hinted, pick } from 'tern/choice.js';
import { line } from 'tern/prose.js';
import { state } from 'tern/state.js';

/** Returns a button's subtitle. Messages of the monitor and of clients are drawn in no pipe, so the subtitle quotes them. @param {Offer} offer */
function about(offer) {
  const letters = state.seen?.letters ?? [];
  const letter = letters[offer.letter ?? -1];
  if (!letter) return offer.reason;
  const skips = letters.some(l => l.id < letter.id && l.from === letter.from && l.to === letter.to);
  return `“${letter.says}”${skips ? ' (skips older updates)' : ''}`;
}

/** Renders the button for a step of the protocol itself. @param {Offer} offer */
const own = offer => html`<button type="button" class="offer ${hinted(offer) ? 'hint' : ''}" data-take=${offer.title} data-key=${'o' + offer.title}
  @click=${(/** @type {MouseEvent} */ e) => pick(offer, e)}>
  <strong>${offer.label}</strong><small>${line(about(offer), false)}</small></button>`;

/** Renders the button for an optional step of the environment, such as a request, a crash or a decision of the monitor. @param {Offer} offer */
const outer = offer => html`<button type="button" class="out ${offer.kind} ${hinted(offer) ? 'hint' : ''}" data-take=${offer.title} data-key=${'o' + offer.title}
  title=${offer.reason} @click=${(/** @type {MouseEvent} */ e) => pick(offer, e)}>${offer.label}</button>`;

/** @param {Offer[]} all */
export function offers(all) {
  const protocol = all.filter(o => o.kind === 'protocol');
  const outside = all.filter(o => o.kind !== 'protocol');
  return html`${protocol.length ? html`<div class="offers">${protocol.map(own)}</div>` : nothing}
    ${outside.length ? html`<div class="outside"><p>May happen</p>${outside.map(outer)}</div>` : nothing}`;
}

/** Whether a step delivers a message from one server to another; such a step is shown with the message. @param {Look} seen @param {Offer} offer */
export function travels(seen, offer) {
  const letter = seen.letters[offer.letter ?? -1];
  return letter !== undefined && [letter.from, letter.to].every(name => seen.ranks.some(r => r.name === name));
}
