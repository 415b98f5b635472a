/** Records the completed exercises in the browser's local storage. */
import { data } from 'tern/data.js';

const KEY = data.title ? `tern.done ${data.title}` : 'tern.done';

/** @type {Set<string>} */
let done = new Set();
try {
  done = new Set(JSON.parse(localStorage.getItem(KEY) ?? '[]'));
} catch {
  // A browser may deny storage to a local file; the progress is then lost when the page closes.
}

/** @param {string} id @param {string} part */
export const isDone = (id, part) => done.has(`${id} ${part}`);

/** @param {string} id @param {string} part */
export function finish(id, part) {
  done.add(`${id} ${part}`);
  try {
    localStorage.setItem(KEY, JSON.stringify([...done]));
  } catch {
    // Without storage, the progress is kept only in memory.
  }
}
