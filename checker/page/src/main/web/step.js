/**
 * Renders the latest step, and any violation.
 * @import {Look, Scene} from 'tern/types.js'
 */
import { html, nothing } from 'lit-html';
import { circle } from 'tern/circle.js';
import { data } from 'tern/data.js';
import { exerciseOf } from 'tern/exercise.js';
import { task } from 'tern/hint.js';
import { ask } from 'tern/kernel.js';
import { line } from 'tern/prose.js';
import { isCeph } from 'tern/run.js';
import { isSolved, state } from 'tern/state.js';
import { call } from 'tern/value.js';
import { capital, cutOff, node } from 'tern/words.js';

function forEver() {
  const { loop, steps: { length } } = state.place;
  if (loop < 0) return nothing;
  return html`<p class="broken">∞ ${loop ? `Steps ${length - loop + 1} to ${length} repeat forever.` : `After step ${length}, nothing more happens.`}</p>`;
}

/** @param {Look} seen */
export function step(seen) {
  const scene = seen.scenes[state.place.at - 1];
  const advice = state.place.view === 'trace' ? 'Press Play, or step forward.' : 'Click a message to deliver it, or a button to let a node act.';
  return html`<div class="scene ${state.place.at === exerciseOf(state.place)?.begin.length ? 'prepared' : ''}">${scene ? told(scene, seen.scenes.length) : html`<p><span class="quiet">The beginning</span> ${advice}</p>`}${forEver()}</div>`;
}

/** Renders the details of the latest step: its name, its changes, and its location in the code. @param {Look} seen */
export function more(seen) {
  const scene = seen.scenes[state.place.at - 1];
  if (!scene) return nothing;
  return html`<details class="more"><summary>This step ${isCeph() ? 'in Ceph’s terms' : 'in detail'}</summary><p class="quiet">${line(scene.exactly ?? '')}</p>
    <ul>${[...scene.changes, ...scene.sent].map(c => html`<li>${line(c, false)}</li>`)}</ul>${isCeph() ? code(scene) : html`<dl><dt>Name</dt><dd><code>${scene.title}</code></dd></dl>`}</details>`;
}

/** @param {Scene} scene @param {number} count */
function told(scene, count) {
  const where = scene.arrival ? `from ${node(scene.arrival.from)} to ${scene.at}` : scene.at && `at ${node(scene.at)}`;
  return html`<p><span class="quiet">Step ${scene.n}${scene.n < count ? ` of ${count}` : ''}</span>${scene.n === state.trace?.failing ? html` <b class="failing">${state.seen?.ending ? 'The failing step' : 'The test fails here'}</b>` : nothing}
    ${where ? html`${line(capital(where))}: ` : nothing}${isCeph() ? line(scene.label, false) : call(scene.label)}${scene.chosen ? ` ${scene.chosen}` : nothing}
    ${scene.fate === 'DIED' ? nothing : html`<span class="reason">${line(scene.reason ?? cutOff(scene.changes.join('; '), 300))}</span>`}</p>`;
}

/** Renders the location of a step's action in the spec, in Tern's kernel and in Ceph. @param {Scene} scene */
function code(scene) {
  const name = /^\w+/.exec(scene.title)?.[0];
  const action = data.actions.find(a => a.name === name);
  return html`<dl><dt>TLA+</dt><dd><code>${action ? `${action.module}!` : ''}${scene.title}</code></dd>
    ${action?.method ? html`<dt>Java</dt><dd><code>${action.method}</code></dd>` : nothing}
    ${action?.ceph ? html`<dt>Ceph</dt><dd><code>${action.ceph}</code></dd>` : nothing}</dl>`;
}

/**
 * Renders the violation in the state shown, if any. In Ceph's model it is hidden while an unsolved exercise can continue,
 * because a switched-off rule violates bookkeeping invariants several steps before it does visible harm. A lesson's
 * conclusion takes the place of a violated property.
 * @param {Look} seen
 */
export function ending(seen) {
  if (state.trace?.failing === state.place.at) return failure(state.trace, seen);
  if (!seen.ending) return announced();
  const { headline, lines, violated, plainly } = seen.ending;
  if (!isCeph()) return isEndingShown(seen) ? html`<div class="ending" role="alert">${[headline, ...lines].map(text => html`<h3>${text}</h3>`)}${report(remarks(headline))}</div>` : nothing;
  if (isHidden(seen)) return nothing;
  const dead = seen.scenes[state.place.at - 1]?.fate === 'DIED' ? seen.scenes[state.place.at - 1].at : '';
  const stuck = violated.includes('RestInv');
  if (isConcluded() && !dead && !stuck) return nothing;
  const waits = stuck ? ask('waits', state.place.at) : [];
  const title = dead ? `${dead} crashed. ${state.place.view === 'lesson' ? 'It reached a case that its code treats as impossible.' : plainly}` : stuck ? 'Stuck forever: no server can make progress, but the work is not finished.' : `A property is violated: ${plainly || violated[0]}`;
  return html`<div class="ending" role="alert"><h3>${title}</h3>
    ${Array.isArray(waits) ? circle(waits) : nothing}
    ${report([headline, ...lines])}</div>`;
}

/**
 * Renders the explanation of a failed trace at its last step. The report's first line stays in sight, as it may name an
 * exception or a property, unless it only repeats the explanation.
 * @param {NonNullable<typeof state.trace>} trace @param {Look} seen
 */
function failure({ headline, lines }, seen) {
  const explanation = headline.replace(/^✗ /, '');
  const others = seen.ending ? [seen.ending.headline, ...seen.ending.lines].filter(it => !it.includes(' throws ') && ![headline, ...lines].some(said => said.includes(it))) : [];
  const [first, ...rest] = lines.filter(it => !it.includes(explanation));
  const isStage = /^Steps? \d+( to \d+)?: /.test(first);
  return html`<div class="ending" role="alert"><h3>${explanation}</h3>
    ${first && !isStage ? html`<p class="verbatim">${line(first, false)}</p>` : nothing}${report([...others, ...(isStage ? [first] : []), ...rest])}</div>`;
}

/** Whether a violation in Ceph's model is withheld, as the exercise goes on. @param {Look} seen */
export const isHidden = seen => isCeph() && Boolean(task()) && !isSolved() && seen.offers.length > 0;

const isConcluded = () => state.place.view === 'lesson' && state.solvedAt === state.place.at;

/** Whether the page states a violation of a class above its nodes. @param {Look} seen */
export const isEndingShown = seen => Boolean(seen.ending) && !isConcluded();

/** Returns a trace's own report, with its headline unless that concerns the same property as a violation. @param {string} violation */
function remarks(violation) {
  const { headline = '', lines = [] } = state.trace ?? {};
  return !headline || headline.includes(violation.split(' ')[0]) ? lines : [headline, ...lines];
}

/** Renders the verdict on a trace, in a state that shows no violation itself. */
const announced = () => (state.trace?.headline || state.trace?.lines.length
  ? html`<div class="outcome"><h3>${state.trace.headline}</h3>${report(state.trace.lines)}</div>` : nothing);

/** @param {string[]} lines */
const report = lines => (lines.length
  ? html`<details class="whole"><summary>The checker’s report</summary>${lines.map(text => html`<p class="verbatim">${line(text, false)}</p>`)}</details>` : nothing);
