/**
 * Renders a server: its view of each directory, its migrations in progress, its journal, and its possible steps.
 * @import {Dir, Look, Rank} from 'tern/types.js'
 */
import { html, nothing } from 'lit-html';
import { offers, travels } from 'tern/offers.js';
import { chip } from 'tern/prose.js';
import { doing, owners, plural, standing } from 'tern/words.js';

/** @param {Look} seen @param {Rank} rank @param {Rank | undefined} old the server's state before the last step */
export function server(seen, rank, old) {
  const gone = rank.state === 'halted';
  const dead = Boolean(rank.died) || gone;
  const here = seen.offers.filter(o => o.at === rank.name && !travels(seen, o));
  return html`<article class="rank ${rank.name} ${dead ? 'dead' : ''}" aria-label="Server ${rank.name}">
    <header>${chip(rank.name)}<span>${rank.died ? 'has crashed' : standing(rank.state)}${rank.instance > 1 ? html`, <span title="Another machine has taken the place of the one that failed">restarted</span>` : nothing}</span></header>
    ${gone ? html`<p class="gone">This server’s memory is lost, but its journal survives.</p>` : beliefs(rank, old)}
    ${gone ? nothing : html`<ul class="work">
      ${rank.exports.map(e => html`<li title=${e.phase}>gives ${e.dir} to ${chip(e.peer)}: ${doing('export', e.phase)}</li>`)}
      ${rank.imports.map(i => html`<li title=${i.phase}>takes ${i.dir} from ${chip(i.peer)}: ${doing('import', i.phase)}</li>`)}
      ${rank.waiting.map(text => html`<li>${text}</li>`)}</ul>`}
    <div class="journal"><h3>Journal</h3><ol>${rank.durable.length ? html`<li>${rank.durable.join(' · ')}</li>` : nothing}
      ${rank.journal.map(entry => html`<li class="pending">${entry} <small>(not on disk yet)</small></li>`)}</ol></div>
    ${offers(here)}
  </article>`;
}

/** @param {Rank} rank @param {Rank | undefined} old */
const beliefs = (rank, old) => html`<table><caption class="unseen">What ${rank.name} believes</caption>
  <thead class="unseen"><tr><th scope="col">directory</th><th scope="col">owner, as ${rank.name} sees it</th></tr></thead>
  <tbody>${rank.dirs.map((d, i) => html`<tr class="${old && JSON.stringify(old.dirs[i]) !== JSON.stringify(d) ? 'new' : ''} ${d.freeze ?? ''}">
    <th scope="row">${d.dir}</th><td>${d.holds ? owner(d) : html`<span class="none">no copy</span>`}</td></tr>`)}</tbody></table>`;

/** @param {Dir} d */
const owner = d => html`<span class="owner">${owners(d.owner ?? '').map((name, i) => html`${i ? html`<i>or</i>` : nothing}${name === '?' ? html`<b class="who">?</b>` : chip(name)}`)}</span>
  <small>${d.auth ? (owners(d.owner ?? '').length > 1 ? 'owns it; the other server may also own it' : 'owns it') : 'owns it; this is a copy'}${d.freeze ? html`, <b class="ice">${d.freeze}</b>` : nothing}${d.pins ? pins(d.pins) : nothing}${d.copies?.length ? `; lists a copy at ${d.copies.join(', ')}` : ''}
    ${d.request ? html`<b class="request">a request is working in it</b>` : nothing}</small>`;

/** Renders a directory's auth pins, which prevent it from becoming frozen. @param {number} count */
const pins = count => html` <span class="pins" title="${plural(count, 'pin')}: a pinned directory cannot be frozen"><span aria-hidden="true">${'●'.repeat(Math.min(count, 6))}</span><span class="unseen">, ${plural(count, 'pin')}</span></span>`;
