/**
 * Records the completed tasks in the browser's local storage. Each has an entry of its own, so no tab overwrites the marks of
 * another.
 * @import {Part} from 'tern/types.js'
 */
import { data, fileName } from 'tern/data.js';
import { changed } from 'tern/state.js';

/** @type {Set<string>} This tab's marks, in case the browser denies storage to a local file. */
const own = new Set();

/** @template T @param {(storage: Storage) => T} use */
function stored(use) {
  try {
    return use(localStorage);
  } catch {
    return undefined;
  }
}

/**
 * Returns the name of a task's entry. Lessons of one's own may share their names, so theirs also has the task.
 * @param {string} id @param {string} part
 * @param {(model: string) => string} named the marks of Tern 2.0 have a protocol's whole path
 */
function entry(id, part, named = fileName) {
  const lesson = data.title ? data.lessons.find(it => it.id === id) : undefined;
  const task = lesson?.parts[/** @type {Part} */ (part)];
  return `tern.mark ${JSON.stringify([data.title, id, part, task && [lesson.title, named(task.model), task.set, task.repairs, task.rules, task.begin, task.goal]])}`;
}

/** @param {string} id @param {string} part */
export const isDone = (id, part) => own.has(entry(id, part)) || Boolean(stored(it => it.getItem(entry(id, part)) ?? it.getItem(entry(id, part, String))));

/** @param {string} id @param {string} part */
export function finish(id, part) {
  own.add(entry(id, part));
  stored(it => it.setItem(entry(id, part), 'done'));
}

/** Takes over the list of marks that Tern 1.7 kept under this title, unless another page has. @param {Storage} storage */
function migrate(storage) {
  const list = `tern.done ${data.title}`.trim();
  if (!data.lessons.length || !storage.getItem(list) || storage.getItem(`tern.migrated ${data.title}`)) return;
  for (const mark of JSON.parse(storage.getItem(list) ?? '')) finish(mark.replace(/ \w+$/, ''), mark.replace(/.* /, ''));
  storage.setItem(`tern.migrated ${data.title}`, 'done');
}

stored(migrate);
addEventListener('storage', changed);
