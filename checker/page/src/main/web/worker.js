/* The web worker that runs searches, so that the page stays responsive. */
'use strict';
if (typeof ternKernel === 'undefined') importScripts('kernel-classes.js');

self.ternProgress = (done, found) => postMessage({ done, found });

const ask = (name, ...args) => JSON.parse(ternKernel[name](...args) || '{}');

function answer({ config, repairs, rules, steps, situation, limit }) {
  const wrong = ask('begin', config, repairs, rules, '').problem ?? steps.map(step => ask('take', step).problem).find(Boolean);
  return wrong ? { problem: wrong } : ask('search', situation, limit);
}

onmessage = event => {
  const { id, question } = event.data;
  try {
    postMessage({ id, answer: answer(question) });
  } catch (error) {
    postMessage({ id, answer: { problem: `The search stopped: ${error}` } });
  }
};
