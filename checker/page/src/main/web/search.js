/**
 * Searches in a worker, one after the other. The worker is kept: a new one is slow at first.
 * @import {Found, Question} from 'tern/types.js'
 */

import { configOf } from 'tern/data.js';

/**
 * @typedef {object} Job
 * @property {Question} question
 * @property {(answer: Found | null) => void} done
 * @property {(states: number) => void} progress
 * @property {number} [since] when it began
 */

/** @type {Worker | null} */
let worker = null;
/** @type {Job[]} the first is the one that runs */
let jobs = [];

/**
 * @param {Question} question
 * @param {(states: number) => void} [progress] hears how many states have been found
 * @returns {{answer: Promise<Found | null>, stop: (patience?: number) => void}} null if it was stopped
 */
export function search(question, progress = () => {}) {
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
 * A search that runs can only be ended with its worker.
 * @param {Job} job
 * @param {number} patience a search that is younger, in milliseconds, may end by itself
 */
function stop(job, patience) {
  const place = jobs.indexOf(job);
  if (place < 0 || (place === 0 && performance.now() - (job.since ?? 0) < patience)) return;
  jobs.splice(place, 1);
  if (place === 0) {
    worker?.terminate();
    worker = null;
    next();
  }
  job.done(null);
}

function next() {
  const job = jobs[0];
  if (!job) return;
  job.since = performance.now();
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
  const started = new Worker(source());
  started.onmessage = ({ data }) => {
    const job = jobs[0];
    if (data.answer) {
      if (data.id === job?.since) finish({ way: [], states: 0, ...data.answer });
    } else job?.progress(data.found);
  };
  started.onerror = event => {
    event.preventDefault();
    worker = null;
    finish(unable('The search could not start in this browser. Everything else works.'));
  };
  return started;
}

/** A page from a server has the worker beside it; in a single file, the scripts are in the page. */
function source() {
  const own = document.getElementById('worker')?.textContent;
  if (!own) return 'worker.js';
  const kernel = document.getElementById('kernel')?.textContent ?? '';
  return URL.createObjectURL(new Blob([kernel, '\n', own], { type: 'text/javascript' }));
}
