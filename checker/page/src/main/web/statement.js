/**
 * Ties a notice or a verdict to the run that it was made for. That is the run which the page shows when it first draws the
 * statement. With another run, the statement is gone for good.
 */
import { write } from 'tern/address.js';
import { state } from 'tern/state.js';

/** @type {WeakMap<object, string | null>} the address to which each statement belongs, or null once it is outdated */
const addresses = new WeakMap();

/** @template {object} T @param {T | null} statement @param {string} address @returns {T | null} */
function madeFor(statement, address) {
  if (!statement) return null;
  const holds = !addresses.has(statement) || addresses.get(statement) === address;
  addresses.set(statement, holds ? address : null);
  return holds ? statement : null;
}

/** Returns a statement about the whole run, or null if the run has changed. @template {object} T @param {T | null} statement */
export const ofRun = statement => madeFor(statement, write({ ...state.place, at: 0, expect: '' }));

/** Like `ofRun`, for a statement about the state shown. @template {object} T @param {T | null} statement */
export const ofMoment = statement => madeFor(statement, write({ ...state.place, expect: '' }));
