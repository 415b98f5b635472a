/**
 * The search form: finds a shortest path to one of a graph's goals, or in Ceph's models to a situation in the language of
 * `tern find`, whose words it completes as they are typed.
 * @import {Found} from 'tern/types.js'
 */
import { html, nothing } from 'lit-html';
import { walk } from 'tern/actions.js';
import { data } from 'tern/data.js';
import { currentGraph, goalChoice } from 'tern/goals.js';
import { isSafety } from 'tern/graph.js';
import { ask } from 'tern/kernel.js';
import { search } from 'tern/search.js';
import { changed, state } from 'tern/state.js';
import { ofMoment, ofRun } from 'tern/statement.js';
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
  /** @type {{text: string, here?: boolean} | null} the answer, and whether it is about the state shown */
  note: null,
};

/** Stops a search whose run is no longer shown. */
export function stopOutdatedSearch() {
  if (!ofRun(query.job)) stop();
}

export function finder() {
  const note = query.note?.here ? ofMoment(query.note) : ofRun(query.note);
  return html`<form class="find" @submit=${submit}>
  <label for="situation">Find the shortest path to</label>
  ${currentGraph() ? goalChoice('situation', 'any violation') : situation()}
  <div class="row">${query.job
    ? html`<button type="button" class="act" data-key="find" @click=${(/** @type {MouseEvent} */ event) => event.detail < 2 && stop()}>Stop</button>`
    : html`<button class="go" data-key="find">Find</button>${state.place.at ? html`<button type="button" class="act" data-key="here" @click=${() => find(true)}>Find from here</button>` : nothing}`}</div>
  ${query.job ? html`<p class="verdict">Trying every order of events …${query.states ? ` ${plural(query.states, 'state')}` : nothing}</p>` : nothing}
  ${note ? html`<p class="verdict">${note.text}</p>` : nothing}</form>${liveness()}`;
}

/** Renders the verdict on each liveness property of a graph, with a button that shows its counterexample. */
const liveness = () => currentGraph()?.properties.filter(it => it.verdict).map(({ name, counterexample: it }) => html`<p class="quiet">${name} ${it ? 'can be put off forever.' : `holds in every fair run${currentGraph()?.bounded || currentGraph()?.facts.some(facts => facts.cut) ? ' within the protocol’s bound' : ''}.`}
  ${it ? html`<button type="button" class="link" data-key="lasso ${name}" @click=${() => show(it)}>Show me</button>` : nothing}</p>`);

/** Returns a sentence about the properties that a search for any violation leaves open, if there are any. */
function leftOpen() {
  const open = currentGraph()?.properties.filter(it => !it.verdict && !isSafety(it.kind) && it.kind !== 'sometimes');
  if (!open) return ' Liveness was not checked.';
  return open.length ? ` Not checked: ${open.map(it => it.name).join(', ')}. The command tern explore checks more.` : '';
}

/** Says what a search that has found nothing shows. @param {Found} answer @param {string} goal @param {boolean} here */
function nothingFound(answer, goal, here) {
  if (!answer.complete) return `Not found among ${currentGraph() && !data.served ? 'this page’s' : 'the first'} ${plural(answer.states, 'state')}.`;
  const rest = goal ? '' : leftOpen();
  const endless = goal ? undefined : currentGraph()?.properties.find(it => it.counterexample);
  const subject = rest || endless ? 'No invariant is violated' : 'This never happens';
  return `${subject} ${here ? 'from here' : 'in this model'}: ${covered(answer)}.${rest}${currentGraph() ? '' : ' Try another model, or switch off a rule.'}`;
}

/** Replaces the run with the counterexample to a liveness property. @param {{steps: string[], loop: number}} lasso */
const show = ({ steps, loop }) => walk(steps, { loop, anew: true });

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
  Object.assign(query, { from, words: query.text ? words.slice(0, 8) : [], chosen: -1, note: null });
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
  const steps = here ? place.steps.slice(0, place.at) : [];
  const text = /** @type {HTMLInputElement} */ (document.getElementById('situation')).value.trim();
  const job = search({ ...place, steps, situation: currentGraph() ? text : text.replace(/^(a )?crash(es)?$/i, 'any aborted'), limit: LIMIT }, states => {
    query.states = states;
    changed();
  });
  Object.assign(query, { job, states: 0, note: null, words: [] });
  state.notice = null;
  const isHere = here ? ofMoment({}) : null;
  changed();
  const answer = await job.answer;
  if (query.job !== job) return;
  query.job = null;
  changed();
  if (!ofRun(job) || (here && !ofMoment(isHere))) return;
  const endless = text || here ? undefined : currentGraph()?.properties.find(it => it.counterexample);
  if (!answer) query.note = { text: 'Stopped.' };
  else if (answer.problem) query.note = { text: `${answer.problem} Your run is still here.` };
  else if (!answer.found && endless?.counterexample) {
    query.note = { text: `${endless.name} can be put off forever, as this run shows.` };
    show(endless.counterexample);
  } else if (!answer.found) query.note = { text: nothingFound(answer, text, here), here };
  else {
    const shortest = currentGraph() && !answer.complete ? '. A shorter path may lead through states that this page does not hold.' : ', and there is no shorter path.';
    query.note = answer.way.length ? { text: plural(answer.way.length, 'step') + shortest } : { text: 'This is already true.', here: true };
    walk(answer.way, { anew: !here });
  }
}

function stop() {
  query.job?.stop();
}
