/**
 * Reads the files in which a failed test or a command saves a trace: the JSON, and a page that has the trace inside it.
 * @import {Packed} from 'tern/packed.js'
 * @import {Given} from 'tern/types.js'
 */

/** The latest version of the JSON that this page knows. */
export const SAVED_VERSION = 1;

/** Returns the JSON in a page's script with this id. @param {string} page @param {string} id */
const embedded = (page, id) => JSON.parse(new RegExp(`json" id="${id}">([^<]*)`).exec(page)?.[1] || '{}');

/**
 * Returns the version and the trace of such a file, or null for a text in another format. A damaged file has no trace.
 * @param {string} text
 * @returns {{version: number, isPage: boolean, packed?: Packed, given?: Given} | null}
 */
export function savedTrace(text) {
  const isPage = /^\s*<!doctype html/i.test(text);
  if (!isPage && !/"ternPage"\s*:/.test(text.slice(0, 100))) return null;
  try {
    const json = isPage ? embedded(text, 'data') : JSON.parse(text.trim());
    if (!isPage) return { version: json.ternPage, isPage, packed: json.graph };
    const given = embedded(text, 'trace');
    return { version: SAVED_VERSION, isPage, packed: json.graphs?.find((/** @type {Packed} */ it) => it.trace), given: given.text && given };
  } catch {
    return { version: SAVED_VERSION, isPage };
  }
}
