/**
 * Renders the collapsible section on invariants and waits, with a nested section on guards and the raw state.
 * @import {Look, Rule} from 'tern/types.js'
 */
import { html, nothing } from 'lit-html';
import { circle } from 'tern/circle.js';
import { ask } from 'tern/kernel.js';
import { line } from 'tern/prose.js';
import { changed, state } from 'tern/state.js';
import { capital } from 'tern/words.js';

/** Whether each collapsible section is open. Its contents are requested from the kernel only while it is open. */
const open = { rules: false, code: false };

/** @param {'rules' | 'code'} name */
const fold = name => (/** @type {Event} */ event) => {
  const now = /** @type {HTMLDetailsElement} */ (event.currentTarget).open;
  event.stopPropagation();
  if (open[name] === now) return;
  open[name] = now;
  changed();
};

/** @param {Look} seen */
export function rules(seen) {
  const broken = Boolean(seen.ending);
  return html`<details class="rules" .open=${open.rules} @toggle=${fold('rules')}><summary>Properties (${broken ? 'violated' : 'none violated in this state'}) and waits</summary>
    ${open.rules ? inside(seen) : nothing}</details>`;
}

/** @param {Look} seen */
function inside(seen) {
  const { at } = state.place;
  const all = list(ask('invariants', at));
  const waits = list(ask('waits', at));
  return html`<p>After each step the checker tests ${all.length} invariants. The main ones are that no server reaches a case that its code treats as impossible, that every directory has an owner, and that at most one server may change it.</p>
    <ul class="laws">${all.filter(rule => !rule.holds).map(law)}</ul>
    <h4>Who waits for whom</h4>
    ${waits.length ? html`${circle(waits)}<ul>${waits.map(w => html`<li>${line(`${w.who}, ${w.task}: waits for ${w.what}`, false)}${w.ends || w.undecided ? html`. <span class="quiet">${line(capital(w.ending), false)}</span>` : html`. <b class="broken">This wait never ends</b>`}.</li>`)}</ul>` : html`<p>Nobody waits for anything.</p>`}
    <details class="code" .open=${open.code} @toggle=${fold('code')}><summary>For engineers: names, guards, the state</summary>${open.code ? code(seen, all) : nothing}</details>`;
}

/** @param {Rule} rule */
const law = ({ name, sentence, holds }) => html`<li class=${holds ? '' : 'broken'}><span aria-hidden="true">${holds ? '✓' : '✗'}</span> <code>${name}</code> ${sentence}${holds ? nothing : html`<span class="unseen"> This invariant is violated.</span>`}</li>`;

/** @param {Look} seen @param {Rule[]} all */
function code(seen, all) {
  const { at } = state.place;
  const refused = seen.nodes.flatMap(it => (it.rank ? list(ask('whyNot', it.name, at)) : []));
  return html`<h4>Invariants</h4><ul>${all.map(law)}</ul>
    <h4>Disabled actions, and the guard that each one needs</h4><ul>${refused.map(r => html`<li><code>${r.title}</code> ${r.guard}</li>`)}</ul>
    <h4>The state, as the spec writes it</h4><pre tabindex="0" role="region" aria-label="The state as JSON">${JSON.stringify(ask('state', at), null, 1)}</pre>`;
}

/** @template T @param {T[] & {problem?: string}} answer @returns {T[]} */
const list = answer => (Array.isArray(answer) ? answer : []);
