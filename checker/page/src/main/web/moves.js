/**
 * Renders the possible steps, by node: the messages that are on their way to the node, and the node's own steps.
 * @import {Letter, Look, Offer} from 'tern/types.js'
 */
import { html, nothing } from 'lit-html';
import { held } from 'tern/ceph.js';
import { hinted, pick } from 'tern/choice.js';
import { colour, line } from 'tern/prose.js';
import { state } from 'tern/state.js';
import { call, nameOf } from 'tern/value.js';

/** @param {Look} seen */
export function moves(seen) {
  const names = seen.nodes.map(it => it.name);
  const own = seen.offers.filter(it => !seen.letters[it.letter ?? -1]);
  const others = own.filter(it => !names.includes(it.at));
  const hasOffer = (/** @type {Letter} */ letter) => seen.offers.some(it => it.letter === letter.id);
  return html`<section class="moves" aria-label="Messages in flight and possible steps">${names.map(name => {
    const letters = seen.letters.filter(it => it.to === name && (!it.delivered || hasOffer(it)));
    const steps = own.filter(it => it.at === name);
    return html`<div class="inbox ${colour(name)}" role="group" aria-label="At ${name}">
      <div>${letters.map(it => html`<div class="move">${message(seen, it)}</div>`)}</div>
      <div>${steps.map(it => html`<div class="move">${step(it)}</div>`)}</div></div>`;
  })}${others.length ? html`<div class="row">${others.map(step)}</div>` : nothing}${remark(seen)}</section>
    <p class="below" aria-hidden="true"><span>More steps below ↓</span></p>`;
}

/** @param {Look} seen */
function remark(seen) {
  if (state.place.view === 'trace') return nothing;
  if (seen.unlisted) return html`<p class="quiet">The protocol fails while it lists its steps here, so any other steps are unknown.</p>`;
  if (seen.cut) return html`<p class="quiet">The search stops here, because this state is outside the protocol’s bound.</p>`;
  if (seen.partial) return html`<p class="quiet">This is before the prepared starting point, so the page knows only some of the steps here.</p>`;
  return seen.offers.length ? nothing : html`<p class="quiet">Nothing more can happen here.</p>`;
}

/** @param {Offer} offer @param {string} style @param {unknown} content @param {string} tip */
const button = (offer, style, content, tip) => html`<button type="button" class="${style} ${hinted(offer) ? 'hint' : ''}" data-take=${offer.title} data-key=${'o' + offer.title}
  title=${tip} @click=${(/** @type {MouseEvent} */ event) => pick(offer, event)}>${content}</button>`;

/** @param {Offer} offer */
const step = offer => button(offer, `offer ${offer.kind}`,
  html`<small class="far">${offer.at}</small>${offer.choice ? html`${call(offer.label.replace(/ \(?\d+\)?$/, ''))}<small class="why">${offer.choice}</small>` : call(offer.label)}${offer.kind === 'protocol' && offer.reason ? html`<small class="why">${line(offer.reason, false)}</small>` : nothing}`, offer.reason || offer.title);

/** Renders a message as a button that delivers it, followed by buttons for its other fates. @param {Look} seen @param {Letter} letter */
function message(seen, letter) {
  const offers = seen.offers.filter(it => it.letter === letter.id);
  const arrives = offers.find(it => !it.mishap);
  const note = arrives ? (arrives.choice ?? (letter.delivered ? 'again' : arrives.note)) : waiting(seen, letter);
  const content = html`<small class="from"><span class="near">from </span>${letter.from}<span class="far"> → <span class="name ${colour(letter.to)}">${letter.to}</span></span>${letter.attempt ? html`, <span title="Attempt ${letter.attempt.slice(1)}">${letter.attempt}</span>` : nothing}</small>
    <span>${call(letter.says)}</span>${note ? html` <small>${note}</small>` : nothing}`;
  const style = `letter ${colour(letter.from)} ${letter.sentIn === state.place.at ? 'sent' : ''}`;
  const name = `${letter.name} ${letter.about}`.trim();
  return html`${arrives ? button(arrives, style, content, arrives.reason ? `${name}: ${arrives.reason}` : arrives.title) : html`<span class=${style} title=${name}>${content}</span>`}
    ${offers.filter(it => it !== arrives).map(it => button(it, it.mishap ? 'mishap' : 'offer', it.mishap ?? (it.choice ? `or: ${it.choice}` : it.title), it.reason || it.title))}`;
}

/** Returns the reason why a message cannot be delivered, as far as it is known. @param {Look} seen @param {Letter} letter */
function waiting(seen, letter) {
  const receiver = seen.nodes.find(it => it.name === letter.to);
  if (seen.partial || !seen.offers.length || receiver?.down) return '';
  if (!receiver?.rank && seen.letters.some(it => it.id < letter.id && it.from === letter.from && it.to === letter.to && it.says === letter.says)) return 'a second copy';
  const first = seen.letters.find(it => it.from === letter.from && it.to === letter.to);
  if (receiver?.ordered && first !== letter) return receiver.rank ? 'later' : `after ${nameOf(first?.says ?? '')}`;
  return receiver?.rank ? held(letter, state.place.at) : 'no effect in this state';
}
