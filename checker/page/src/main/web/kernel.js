/** @import {Answers} from 'tern/types.js' */

/** @returns {Record<string, (...args: (string | number)[]) => string> | undefined} */
const kernel = () => /** @type {any} */ (globalThis).ternKernel;

export const isThere = () => kernel() !== undefined;

/**
 * Asks the kernel. `problem` says in one sentence what is wrong, if anything is.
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

/** The repairs and properties that there are. */
export const catalogue = () => (known ??= ask('catalogue'));
