/**
 * Choosing a step: at once, or after the class has said what it expects.
 * @import {Offer} from 'tern/types.js'
 */
import { choose } from 'tern/actions.js';
import { hintFor } from 'tern/hint.js';
import { changed, state } from 'tern/state.js';
import { classroom } from 'tern/classroom.js';
import { tight } from 'tern/words.js';

/** @param {Offer} offer */
export const hinted = offer => state.place.expect === offer.title || hintFor() === tight(offer.title);

/**
 * The second click of a double click meets another step where the first was, so it does nothing.
 * @param {Offer} offer
 * @param {MouseEvent} event
 */
export function pick(offer, event) {
  if (event.detail > 1) return;
  if (!classroom.asks) return choose(offer.title);
  state.place.expect = offer.title;
  classroom.votes = [];
  changed();
}
