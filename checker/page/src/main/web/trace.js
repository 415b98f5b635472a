/**
 * Opens a trace that was dropped, pasted, chosen as a file, or embedded in the page by a command.
 * @import {Action, Graph, Packed} from 'tern/packed.js'
 * @import {Engine, Given, Notice, Place, Trace} from 'tern/types.js'
 */
import { html } from 'lit-html';
import { damaged, enter, go, keep, open } from 'tern/actions.js';
import { START } from 'tern/address.js';
import { busy } from 'tern/busy.js';
import { data, given } from 'tern/data.js';
import { graphOf, stepOf, stepsOf, unpack } from 'tern/graph.js';
import { isThere } from 'tern/kernel.js';
import { readInBackground, readTrace } from 'tern/reader.js';
import { recording } from 'tern/recording.js';
import { follow, use } from 'tern/run.js';
import { SAVED_VERSION, savedTrace } from 'tern/saved.js';
import { extend } from 'tern/server.js';
import { changed, state } from 'tern/state.js';
import { Walker } from 'tern/walker.js';
import { named } from 'tern/words.js';

const LARGEST = 20e6;

/** @type {Map<string, () => unknown>} Shows each dropped trace again, by its id. An address cannot hold such a trace. */
const dropped = new Map();

/** The id of the file that was opened last. Its reading supersedes any earlier one. */
let latest = '';

/** Opens a trace in any format. @param {string} name @param {string} text */
async function openTrace(name, text) {
  const id = latest = Math.random().toString(36).slice(2);
  const cannot = (/** @type {string} */ detail) => refuse(`${name} cannot be opened.`, detail);
  if (/^\s*\{"ternSteps"/.test(text)) return cannot('It lists steps with network faults, without their effects. Replay it with tern fuzz --replay.');
  const saved = savedTrace(text);
  if (saved && saved.version > SAVED_VERSION) return cannot('A later release of Tern has written it. Open it with that release.');
  if (saved?.isPage && !saved.packed && !(saved.given && isThere())) return cannot('It is a page of its own, or a part of one. Open it in a browser.');
  if (saved && !saved.given) {
    keep();
    return viewChain(saved.packed, id).catch(() => cannot('It is damaged or incomplete. Run its test again.'));
  }
  if (!isThere()) return cannot('This page reads only the pages and the .json files of failed tests. Give other traces to tern page.');
  const trace = await busy(`Reading ${name} …`, readInBackground(name, saved?.given?.text ?? text, saved?.given?.constants));
  if (id !== latest) return undefined;
  if (!trace.problem) keep();
  return saved?.given ? showGiven(saved.given, trace, id) : show(name, trace, id);
}

/** Shows a trace with the conclusion that a command has given it. @param {Given} it @param {Trace} trace @param {string} id */
const showGiven = (it, trace, id) => show(it.name, { ...trace, headline: it.headline || trace.headline }, id, it.lines, it.goal);

/** @param {string} name @param {Trace & {problem?: string}} trace @param {string} id @param {string[]} [more] @param {string} [goal] */
function show(name, trace, id, more = trace.unchecked ?? [], goal = '') {
  if (trace.problem) return refuse(`${name} cannot be opened. Correct the file, or choose another one.`, trace.problem);
  const { model = '', set = '', repairs = '', steps = [], loop = -1, plain, headline } = trace;
  const notice = headline ? { text: headline, more } : null;
  if (!plain) {
    open({ ...START, view: 'free', model, set, repairs, steps, at: steps.length, loop, goal, begin: steps }, notice);
    if (state.seen?.ending?.headline === headline && more.every(text => state.seen?.ending?.lines.includes(text))) state.notice = null;
    return changed();
  }
  dropped.set(id, () => show(name, trace, id, more));
  return view(id, { name, headline: headline ?? '', lines: more }, recording(plain), plain.steps.map(s => s.title), loop);
}

/** Shows the end of a trace from which the reader cannot branch. @param {string} id @param {NonNullable<typeof state.trace>} about @param {Engine} engine @param {string[]} steps @param {number} loop */
function view(id, about, engine, steps, loop) {
  enter({ ...START, view: 'trace', id }, null);
  use(engine);
  follow(steps);
  state.place.loop = loop;
  state.trace = about;
  go(steps.length);
}

/** Shows a counterexample of a Java class. @param {Packed | undefined} packed @param {string} id */
async function viewChain(packed, id) {
  if (!packed?.trace) throw new Error('not a trace');
  const { headline, lines, loop, fails } = packed.trace;
  const graph = graphOf(packed) ?? await unpack(packed);
  const steps = [];
  for (let [step] = stepsOf(graph, 0); step && steps.length < graph.states.length; [step] = stepsOf(graph, step.to)) steps.push(step.action.title);
  const served = data.graphs.find(it => data.served && !it.trace);
  const problem = served && await branch(served, graph, steps.filter((_, i) => stepsOf(graph, i)[0].action.kind !== 'disputed'), { text: headline, more: lines }, loop).catch(error => error.message);
  if (served && !problem) return;
  dropped.set(id, () => viewChain(packed, id));
  view(id, { name: named(packed), headline, lines, failing: fails && steps.length }, new Walker(graph), steps, loop);
  if (problem) refuse('You cannot take other steps than those of this trace.', problem);
}

/**
 * Opens a counterexample in free play on the graph of `tern serve`. Throws if the protocol does not behave as recorded.
 * @param {Packed} served @param {Graph} chain @param {string[]} titles @param {Notice} ending @param {number} loop
 */
async function branch(served, chain, titles, ending, loop) {
  const graph = graphOf(served) ?? await unpack(served);
  const initial = effect(chain, chain.actions[chain.start]);
  const choice = graph.actions[graph.start].sets.length ? [] : stepsOf(graph, 0).filter(it => effect(graph, it.action) === initial).slice(0, 1);
  const steps = [...choice.map(it => it.action.title), ...titles];
  await extend(graph, steps);
  steps.reduce((from, title, i) => {
    const step = stepOf(graph, from, title);
    const n = i - choice.length;
    if (step && (n < 0 || effect(graph, step.action) === effect(chain, stepsOf(chain, n)[0].action))) return step.to;
    throw new Error(`${named(served)} differs from the trace at step ${n + 1}, ${title}. Serve the code and the constants that the trace was recorded with.`);
  }, 0);
  open({ ...START, view: 'free', model: served.model, set: served.set, steps, at: steps.length, loop });
  if (ending.text && !state.seen?.ending) state.notice = ending;
}

/**
 * Returns a text for the fields and messages that an action changes, apart from budgets. A file of Tern 2.0 has only the
 * beginning of a value, and no quotes.
 * @param {Graph} graph @param {Action} action
 */
const effect = (graph, action) => JSON.stringify([action.sets.filter(([node]) => !graph.nodes[node].shared), action.adds.map(it => graph.letters[it])],
  (_, it) => (typeof it === 'string' ? it.replaceAll('"', '').slice(0, 250) : it));

/** Shows the trace of an address again. Without an id, that is the embedded one. @param {Place} place */
export async function reopen({ id, at }) {
  const again = dropped.get(id) ?? (id ? undefined : openGiven);
  if (!again || await again() === false) open(START, { text: 'This address refers to a trace that was dropped onto the page. Drop it here again.' });
  go(at);
}

/** Shows an error notice, and leaves the current run unchanged. @param {string} text @param {string} detail */
function refuse(text, detail) {
  state.notice = { text, detail };
  changed();
}

/** @param {File | undefined | null} file */
async function openFile(file) {
  if (!file) return;
  if (file.size > LARGEST) return refuse(`${file.name} is larger than ${LARGEST / 1e6} MB, too large for this page.`, 'Open it on the command line with tern explain.');
  try {
    return await openTrace(file.name, decoded(new Uint8Array(await file.arrayBuffer())));
  } catch {
    return refuse(`${file.name} cannot be read.`, 'Choose a file with a trace in it.');
  }
}

/** Decodes bytes as UTF-16 if they begin with its byte order mark, or else as UTF-8. @param {Uint8Array} bytes */
function decoded(bytes) {
  const mark = (bytes[0] << 8) | bytes[1];
  return new TextDecoder(mark === 0xfffe ? 'utf-16le' : mark === 0xfeff ? 'utf-16be' : 'utf-8').decode(bytes);
}

export const opener = () => html`<label class="act file">Choose a file<input type="file" class="unseen" @change=${chosen}></label>
  <p class="quiet">Or drop it anywhere on this page, or paste its text.</p>`;

/** @param {Event} event */
function chosen(event) {
  const input = /** @type {HTMLInputElement} */ (event.target);
  openFile(input.files?.[0]).finally(() => (input.value = ''));
}

/** Whether an event's target is a form field, which handles pasted text itself. @param {Event} event */
const inField = event => event.target instanceof Element && event.target.closest('input:not([type=checkbox], [type=range], [type=file]), textarea') !== null;

export function listen() {
  addEventListener('dragover', event => event.preventDefault());
  addEventListener('drop', event => {
    event.preventDefault();
    openFile(event.dataTransfer?.files[0]);
  });
  addEventListener('paste', event => {
    const text = event.clipboardData?.getData('text') ?? '';
    if (inField(event) || !text.trim()) return;
    openTrace('The pasted text', decoded(new TextEncoder().encode(text)));
  });
}

/** Opens the trace that a command has embedded in the page. @returns {Promise<boolean>} whether there is one */
export async function openGiven() {
  const chain = data.graphs.find(it => it.trace);
  if (chain) await viewChain(chain, '').catch(damaged);
  if (!given) return Boolean(chain);
  showGiven(given, readTrace(given.name, given.text, given.constants), '');
  return true;
}
