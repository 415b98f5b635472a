/**
 * The search form: finds a shortest path to one of a graph's goals, or in Ceph's models to a situation in the language of
 * `tern find`, whose words it completes as they are typed.
 */
import { html, nothing } from 'lit-html';
import { restart, walk } from 'tern/actions.js';
import { write } from 'tern/address.js';
import { data } from 'tern/data.js';
import { currentGraph, goalChoice } from 'tern/goals.js';
import { ask } from 'tern/kernel.js';
import { search } from 'tern/search.js';
import { changed, state } from 'tern/state.js';
import { covered, plural } from 'tern/words.js';

const LIMIT = 300000;
const EXAMPLES = ['any aborted', 'r0 exporting /a is WARNING', 'r0 owns /a and r1 owns /a'];

const query = {
  text: '',
  /** @type {string[]} */
  words: [],
  from: 0,
  /** The index of the highlighted completion, or -1. */
  chosen: -1,
  states: 0,
  /** @type {ReturnType<typeof search> | null} */
  job: null,
  note: '',
  /** The place that the note is about. */
  place: state.place,
};

export const finder = () => html`<form class="find" @submit=${submit}>
  <label for="situation">Find the shortest path to</label>
  ${currentGraph() ? goalChoice('situation', 'any violation') : situation()}
  <div class="row">${query.job
    ? html`<button type="button" class="act" data-key="find" @click=${stop}>Stop</button>`
    : html`<button class="go" data-key="find">Find</button>${state.place.at ? html`<button type="button" class="act" data-key="here" @click=${() => find(true)}>Find from here</button>` : nothing}`}</div>
  ${query.job ? html`<p class="verdict">Trying every order of events … ${query.states.toLocaleString('en')} states</p>` : nothing}
  ${query.note && query.place === state.place ? html`<p class="verdict">${query.note}</p>` : nothing}</form>${liveness()}`;

/** Renders the verdict on each liveness property of a graph, with a button that shows its counterexample. */
const liveness = () => currentGraph()?.properties.filter(it => it.verdict).map(({ name, counterexample: it }) => html`<p class="quiet">${name} ${it ? 'can be put off forever.' : `holds in every fair run${currentGraph()?.bounded || currentGraph()?.facts.some(facts => facts.cut) ? ' within the protocol’s bound' : ''}.`}
  ${it ? html`<button type="button" class="link" data-key="lasso ${name}" @click=${() => show(it)}>Show me</button>` : nothing}</p>`);

/** Whether the current protocol is known to satisfy all its liveness properties. */
const isLive = () => currentGraph()?.properties.every(it => it.verdict === 'holds' || (it.kind !== 'eventually' && it.kind !== 'leadsTo'));

/** Replaces the run with the counterexample to a liveness property. @param {{steps: string[], loop: number}} lasso */
function show({ steps, loop }) {
  restart();
  walk(steps, loop);
}

const situation = () => html`<div class="combo"><input id="situation" data-key="situation" role="combobox" aria-autocomplete="list" aria-controls="words" aria-expanded=${query.words.length > 0}
      aria-activedescendant=${query.chosen >= 0 ? `word${query.chosen}` : nothing} autocomplete="off" autocapitalize="off" spellcheck="false"
      placeholder="anything that goes wrong" .value=${query.text} @input=${typed} @keydown=${keys} @blur=${shut}>
    <ul id="words" role="listbox" aria-label="Completions" ?hidden=${!query.words.length}>${query.words.map((word, i) => html`<li id="word${i}" role="option" aria-selected=${i === query.chosen}
      @mousedown=${(/** @type {Event} */ e) => { e.preventDefault(); complete(i); }}>${word}</li>`)}</ul></div>
  <p class="quiet">For example: ${EXAMPLES.map((text, i) => html`${i ? ', ' : ''}<button type="button" class="link" data-key="example${i}" @click=${() => { query.text = text; changed(); }}><code>${text}</code></button>`)}</p>`;

/** @param {Event} event */
function typed(event) {
  query.text = /** @type {HTMLInputElement} */ (event.target).value;
  const { from = 0, words = [] } = ask('complete', query.text);
  Object.assign(query, { from, words: query.text ? words.slice(0, 8) : [], chosen: -1, note: '' });
  changed();
}

function shut() {
  Object.assign(query, { words: [], chosen: -1 });
  changed();
}

/** @param {KeyboardEvent} event */
function keys(event) {
  const { words, chosen } = query;
  if (!words.length) return;
  if (event.key === 'ArrowDown' || event.key === 'ArrowUp') {
    query.chosen = (chosen + (event.key === 'ArrowDown' ? 1 : words.length + (chosen < 0 ? 1 : 0) - 1)) % words.length;
    changed();
  } else if (event.key === 'Escape') shut();
  else if (chosen >= 0 && (event.key === 'Enter' || event.key === 'Tab')) complete(chosen);
  else return;
  event.preventDefault();
}

/** @param {number} i */
function complete(i) {
  query.text = `${query.text.slice(0, query.from)}${query.words[i]} `;
  shut();
}

/** @param {Event} event */
function submit(event) {
  event.preventDefault();
  find(false);
}

/** Runs the search; the run changes only if a path is found. @param {boolean} here whether to start from the state shown, not the initial state */
async function find(here) {
  const { place } = state;
  const address = write(place);
  const steps = here ? place.steps.slice(0, place.at) : [];
  const text = /** @type {HTMLInputElement} */ (document.getElementById('situation')).value.trim();
  const job = search({ ...place, steps, situation: currentGraph() ? text : text.replace(/^(a )?crash(es)?$/i, 'any aborted'), limit: LIMIT }, states => {
    query.states = states;
    changed();
  });
  Object.assign(query, { job, place, states: 0, note: '', words: [] });
  changed();
  const answer = await job.answer;
  if (query.job !== job) return;
  query.job = null;
  const endless = text || here ? undefined : currentGraph()?.properties.find(it => it.counterexample);
  if (!answer) query.note = 'Stopped.';
  else if (answer.problem) query.note = `${answer.problem} Your run is still here.`;
  else if (!answer.found && endless?.counterexample) {
    query.note = `${endless.name} can be put off forever, as this run shows.`;
    show(endless.counterexample);
  } else if (!answer.found) query.note = answer.complete ? `This never happens ${here ? 'from here' : 'in this model'}: ${covered(answer)}.${text || isLive() ? '' : ' Liveness was not checked.'}${currentGraph() ? '' : ' Try another model, or switch off a rule.'}` : `Not found among ${currentGraph() && !data.served ? 'this page’s' : 'the first'} ${plural(answer.states, 'state')}.`;
  else if (write(state.place) !== address) query.note = 'The run has changed during the search. Search again.';
  else {
    query.note = answer.way.length ? `${plural(answer.way.length, 'step')}${currentGraph() && !answer.complete ? '. A shorter path may lead through states that this page does not hold.' : ', and there is no shorter path.'}` : 'This is already true.';
    if (!here) restart();
    walk(answer.way);
  }
  changed();
}

function stop() {
  query.job?.stop();
}
