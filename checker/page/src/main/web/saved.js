/**
 * Reads the files in which a failed test saves its trace: the JSON, and the page that has the same trace inside it.
 * @import {Packed} from 'tern/packed.js'
 */

/** The latest version of the JSON that this page knows. */
export const SAVED_VERSION = 1;

/**
 * Returns the version and the trace of such a file, or null for a text in another format. A damaged file has no trace.
 * @param {string} text
 * @returns {{version: number, packed?: Packed} | null}
 */
export function savedTrace(text) {
  const embedded = /^\s*<!doctype html[^]*?json" id="data">([^<]*)/i.exec(text)?.[1];
  if (!embedded && !/"ternPage"\s*:/.test(text.slice(0, 100))) return null;
  try {
    const json = JSON.parse(embedded ?? text.trim());
    if (!embedded) return { version: json.ternPage, packed: json.graph };
    const packed = json.graphs.find((/** @type {Packed} */ it) => it.trace);
    return packed ? { version: SAVED_VERSION, packed } : null;
  } catch {
    return { version: SAVED_VERSION };
  }
}
