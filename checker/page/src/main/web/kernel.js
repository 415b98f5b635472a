/** @import {Answers} from 'tern/types.js' */

/** @returns {Record<string, (...args: (string | number)[]) => string> | undefined} */
const kernel = () => /** @type {any} */ (globalThis).ternKernel;

export const isThere = () => kernel() !== undefined;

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
