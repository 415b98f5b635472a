/**
 * Runs searches. An explored graph is searched at once. `tern serve` and Ceph's kernel take one question at a time. The
 * kernel searches in a web worker, which is reused, because a new one is slow until it has warmed up.
 * @import {Found, Question} from 'tern/types.js'
 */

import { configOf, data, packedOf } from 'tern/data.js';
import { graphOf, shortest } from 'tern/graph.js';
import { searchServer } from 'tern/server.js';

/**
 * @typedef {object} Job
 * @property {Question} question
 * @property {(answer: Found | null) => void} done
 * @property {(states: number) => void} progress
 * @property {number} [since] the time at which the search started
 */

/** @type {Worker | null} */
let worker = null;
/** @type {string | undefined} */
let url;
/** @type {Job[]} the queue of searches; the first one is running */
let jobs = [];

/**
 * @param {Question} question
 * @param {(states: number) => void} [progress] receives the number of states found so far
 * @returns {{answer: Promise<Found | null>, stop: (patience?: number) => void}} the answer is null if the search was stopped
 */
export function search(question, progress = () => {}) {
  const graph = graphOf(packedOf(question));
  if (graph && !data.served) return { answer: Promise.resolve(shortest(graph, question.steps, question.situation)), stop: () => {} };
  /** @type {Job} */
  let job;
  const answer = new Promise((/** @type {Job['done']} */ done) => {
    job = { question, done, progress };
    jobs.push(job);
    if (jobs.length === 1) next();
  });
  return { answer, stop: (patience = 0) => stop(job, patience) };
}

/**
 * Cancels a search. A running search can be stopped only by terminating its worker.
 * @param {Job} job
 * @param {number} patience a running search that started less than this many milliseconds ago is left to finish
 */
function stop(job, patience) {
  const place = jobs.indexOf(job);
  if (place < 0 || (place === 0 && performance.now() - (job.since ?? 0) < patience)) return undefined;
  if (place === 0 && data.served) return job.done(null); // the next search must wait for the server to end this one
  jobs.splice(place, 1);
  if (place === 0) {
    worker?.terminate();
    worker = null;
    next();
  }
  return job.done(null);
}

function next() {
  const job = jobs[0];
  if (!job) return;
  job.since = performance.now();
  const graph = graphOf(packedOf(job.question));
  if (graph) {
    searchServer(graph, job.question).catch(error => unable(error.message)).then(finish);
    return;
  }
  try {
    worker ??= start();
    worker.postMessage({ id: job.since, question: { ...job.question, config: configOf(job.question) } });
  } catch {
    finish(unable('This browser does not allow a search in the background. Everything else works.'));
  }
}

/** @param {Found} answer */
function finish(answer) {
  jobs.shift()?.done(answer);
  next();
}

/** @param {string} problem @returns {Found} */
const unable = problem => ({ found: false, way: [], states: 0, ms: 0, problem });

function start() {
  const started = newWorker();
  started.onmessage = ({ data: message }) => {
    const job = jobs[0];
    if (message.answer) {
      if (message.id === job?.since) finish({ way: [], states: 0, ...message.answer });
    } else job?.progress(message.found);
  };
  started.onerror = event => {
    event.preventDefault();
    worker = null;
    finish(unable('The search could not start in this browser. Everything else works.'));
  };
  return started;
}

export const newWorker = () => new Worker(url ??= source());

/** Returns the URL of the worker's script: a separate file for a served page, or a blob of the inline scripts for the single file. */
function source() {
  const own = document.getElementById('worker')?.textContent;
  if (!own) return 'worker.js';
  const kernel = document.getElementById('kernel')?.textContent ?? '';
  return URL.createObjectURL(new Blob([kernel, '\n', own], { type: 'text/javascript' }));
}
