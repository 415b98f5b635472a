/**
 * Draws the state of Ceph's servers: the directory tree as each one sees it, its handovers and its journal.
 * @import {Dir, Look, Rank} from 'tern/types.js'
 */
import { html, nothing, svg } from 'lit-html';
import { change, chip, colour, line } from 'tern/prose.js';
import { state } from 'tern/state.js';
import { doing, owners, plural } from 'tern/words.js';

/** The most entries on disk that a card shows. */
const ENTRIES = 4;

/** The left and the right half of a folder. */
const HALVES = ['M14 20H4a2 2 0 0 1-2-2V4a2 2 0 0 1 2-2h6l3 3h1', 'M14 5h10a2 2 0 0 1 2 2v11a2 2 0 0 1-2 2H14'];

/** @param {string} kind @param {string[]} names the possible owners, whose colours the halves take */
const folder = (kind, names) => html`<svg class="folder ${kind}" viewBox="0 0 28 22" aria-hidden="true">${HALVES.map((d, i) => svg`<path class=${colour(names[i] ?? names[0] ?? '')} d=${d} />`)}</svg>`;

/** @param {Rank} rank @param {Rank | undefined} old the server's state before the last step */
export const server = (rank, old) => html`${rank.state === 'halted' ? html`<p class="quiet">Its memory is lost, but its journal survives.</p>` : html`
    ${tree(rank, old, '')}
    <ul class="work">${rank.exports.map(e => html`<li title=${e.phase}>${line(`gives ${e.dir} to ${e.peer}: ${e.phase === 'FREEZING' && rank.dirs.some(it => it.dir === e.dir && it.freeze === 'frozen') ? 'has frozen it' : doing('export', e.phase)}`, false)}</li>`)}
      ${rank.imports.map(i => html`<li title=${i.phase}>${line(`takes ${i.dir} from ${i.peer}: ${doing('import', i.phase)}`, false)}</li>`)}
      ${rank.waiting.map(text => html`<li>${text}</li>`)}</ul>`}
  ${journal(rank, old)}`;

/** Renders the last entries of a journal, oldest first, with those that are not on disk yet. @param {Rank} rank @param {Rank | undefined} old */
function journal({ durable, journal: pending }, old) {
  const skipped = Math.max(0, durable.length - ENTRIES);
  const isWritten = (/** @type {number} */ i) => old && skipped + i >= old.durable.length;
  const isAdded = (/** @type {string} */ entry) => old && !old.journal.includes(entry);
  return html`<div class="journal"><b>Journal</b>${durable.length + pending.length ? nothing : ' empty'}${skipped ? ` after ${skipped} more` : nothing}
    <ol class="cells">${durable.slice(skipped).map((entry, i) => html`<li class="cell ${isWritten(i) ? 'new' : ''}">${entry}${change(isWritten(i))}</li>`)}
      ${pending.map(entry => html`<li class="cell pending ${isAdded(entry) ? 'new' : ''}">${entry} <small>not on disk yet</small>${change(isAdded(entry))}</li>`)}</ol></div>`;
}

/** @param {string} path */
const parent = path => (path === '/' ? '' : path.slice(0, path.lastIndexOf('/')) || '/');

/** Renders the directories below `above`. @param {Rank} rank @param {Rank | undefined} old @param {string} above @returns {unknown} */
function tree(rank, old, above) {
  const children = rank.dirs.filter(it => parent(it.dir) === above);
  const isNew = (/** @type {Dir} */ it) => old && JSON.stringify(old.dirs.find(d => d.dir === it.dir)) !== JSON.stringify(it);
  return children.length ? html`<ul class="tree">${children.map(it => html`<li><div class="dir ${it.freeze ?? ''} ${isNew(it) ? 'new' : ''}">${dir(it)}${change(isNew(it))}</div>${tree(rank, old, it.dir)}</li>`)}</ul>` : nothing;
}

/** @param {Dir} it */
function dir(it) {
  if (!it.holds) return html`${folder('absent', [])}<code>${it.dir}</code><small>no copy</small>`;
  const names = owners(it.owner ?? '');
  return html`${folder(it.auth ? 'owned' : 'copy', names)}<code>${it.dir}</code>
    <small><span class="unseen">${it.auth ? 'owned here' : 'a copy'}; the owner is </span>${line(names.join(' or '), false)}</small>
    ${it.pins ? html`<span class="pins" role="img" aria-label=${plural(it.pins, 'pin')} title="${plural(it.pins, 'pin')}: a pinned directory cannot be frozen">${'●'.repeat(Math.min(it.pins, 6))}</span>` : nothing}
    ${it.freeze ? html`<b class="ice"><span aria-hidden="true">❄︎ </span>${it.freeze}</b>` : nothing}
    ${it.request ? html`<b class="request">request inside</b>` : nothing}
    ${it.copies?.length ? html`<small class="copies">copies: ${line(it.copies.join(', '), false)}</small>` : nothing}
    ${it.caps?.length ? html`<small class="copies">caps: ${line(it.caps.join(', '), false)}</small>` : nothing}`;
}

/** Renders the servers that may change each directory: its owners that serve clients, unless it is frozen there. @param {Look} seen */
export function writers(seen) {
  const ranks = seen.nodes.flatMap(it => (it.rank && !it.down ? [it.rank] : []));
  return html`<p class="truth"><span>Who may change it now</span>${seen.nodes[0].rank?.dirs.map(({ dir: path }, i) => {
    const own = ranks.filter(r => r.dirs[i].auth);
    const serving = own.filter(r => r.state === 'active' || r.state === 'stopping');
    const free = serving.filter(r => r.dirs[i].freeze !== 'frozen' || state.place.rules.includes('freeze'));
    const why = serving.length ? html` (<span class="ice">frozen</span>)` : own.length ? ` (${own[0].name} ${own[0].state === 'stopped' ? 'has left' : 'is not active'})` : nothing;
    return html`<span><code>${path}</code> ${free.length ? free.map(r => chip(r.name)) : html`<b>nobody</b>${why}`}</span>`;
  })}<span class="legend">${folder('owned', [])} owned ${folder('copy', [])} copy <span class="new">changed</span></span></p>`;
}
