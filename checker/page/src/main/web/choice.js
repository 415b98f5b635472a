/**
 * Handles the choice of a step, which is taken immediately or after the class has voted on its outcome.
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
 * Handles a click on a step. The second click of a double click is ignored, since it would hit a different step.
 * @param {Offer} offer
 * @param {MouseEvent} event
 */
export function pick(offer, event) {
  if (event.detail > 1) return;
  if (!classroom.asks || state.place.view === 'trace') return choose(offer.title);
  state.place.expect = offer.title;
  classroom.votes = [];
  changed();
}
