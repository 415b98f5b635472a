/**
 * Parses and replays the text of a trace with the kernel.
 * @import {Trace} from 'tern/types.js'
 */
import { data } from 'tern/data.js';
import { ask } from 'tern/kernel.js';
import { newWorker } from 'tern/search.js';

const SECONDS = 30;

/** @param {string} name @param {string} text @param {string} [constants] */
export function readTrace(name, text, constants = '') {
  data.models.forEach(it => ask('know', it.name, it.config));
  return ask('read', name, text, constants);
}

/**
 * Like `readTrace`, but in a worker with a time limit, so that no file can freeze the page.
 * @param {string} name @param {string} text @param {string} [constants]
 * @returns {Promise<Trace & {problem?: string}>}
 */
export async function readInBackground(name, text, constants = '') {
  if (!globalThis.Worker) return readTrace(name, text, constants);
  const worker = newWorker();
  const answer = await new Promise(done => {
    const problem = `It could not be read within ${SECONDS} seconds. Open it on the command line with tern explain.`;
    setTimeout(done, SECONDS * 1000, { problem });
    worker.onmessage = event => done(event.data.answer);
    worker.onerror = () => done({ problem: 'It could not be read in this browser. Open it on the command line with tern explain.' });
    worker.postMessage({ trace: { name, text, constants, models: data.models } });
  });
  worker.terminate();
  return answer;
}
