/** @import {Answers} from 'tern/types.js' */

const source = document.getElementById('kernel');

/** Returns the kernel. The single file holds it as text, and runs it only when it is first needed. @returns {Record<string, (...args: (string | number)[]) => string> | undefined} */
function kernel() {
  if (!('ternKernel' in globalThis) && source?.textContent) document.head.append(Object.assign(document.createElement('script'), { text: source.textContent }));
  return /** @type {any} */ (globalThis).ternKernel;
}

export const isThere = () => 'ternKernel' in globalThis || Boolean(source?.firstChild);

/**
 * Calls a function of the compiled kernel and parses its result. If the call fails, `problem` holds a one-sentence message.
 * @template {keyof Answers} F
 * @param {F} name
 * @param {Parameters<Answers[F]>} args
 * @returns {ReturnType<Answers[F]> & {problem?: string}}
 */
export function ask(name, ...args) {
  const answer = kernel()?.[name](...args);
  return JSON.parse(answer || '{}');
}

/** @type {ReturnType<Answers['catalogue']> | undefined} */
let known;

/** Returns all repairs and properties. */
export const catalogue = () => (known ??= ask('catalogue'));
