/* The web worker that runs searches and reads traces, so that the page stays responsive. */
'use strict';
if (typeof ternKernel === 'undefined') importScripts('kernel-classes.js');

self.ternProgress = (done, found) => postMessage({ done, found });

const ask = (name, ...args) => JSON.parse(ternKernel[name](...args) || '{}');

function answer({ config, repairs, rules, steps, situation, limit }) {
  const wrong = ask('begin', config, repairs, rules, '').problem ?? steps.map(step => ask('take', step).problem).find(Boolean);
  return wrong ? { problem: wrong } : ask('search', situation, limit);
}

function read({ name, text, constants, models }) {
  models.forEach(it => ask('know', it.name, it.config));
  return ask('read', name, text, constants);
}

onmessage = event => {
  const { id, question, trace } = event.data;
  try {
    postMessage({ id, answer: trace ? read(trace) : answer(question) });
  } catch (error) {
    postMessage({ id, answer: { problem: `The ${trace ? 'reading' : 'search'} stopped: ${error}` } });
  }
};
