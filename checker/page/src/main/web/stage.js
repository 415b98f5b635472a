/**
 * Renders the current state: the servers, the messages in flight, the monitor and the clients.
 * @import {Look} from 'tern/types.js'
 */
import { html, nothing } from 'lit-html';
import { mail } from 'tern/mail.js';
import { offers } from 'tern/offers.js';
import { chip } from 'tern/prose.js';
import { rules } from 'tern/rules.js';
import { server } from 'tern/server.js';
import { state } from 'tern/state.js';
import { more } from 'tern/step.js';

/** @param {Look} seen */
export const stage = seen => html`
  ${truth(seen)}
  <div class="ranks n${seen.ranks.length}">${seen.ranks.map((r, i) => server(seen, r, state.before?.ranks[i]))}</div>
  ${mail(seen)}
  <div class="others">${['monitor', ...seen.clients].map(name => other(seen, name))}</div>
  ${seen.offers.length || seen.ending ? nothing : html`<p class="quiet">Nothing more can happen here.</p>`}
  ${more(seen)}${rules(seen)}`;

/** Renders the servers that may change each directory: its live owners, unless it is frozen there. Two such servers are a safety violation. @param {Look} seen */
function truth(seen) {
  return html`<p class="truth"><span>Who may change it now</span>${seen.ranks[0]?.dirs.map(({ dir }) => {
    const alive = seen.ranks.filter(r => !r.died && r.state !== 'halted');
    const own = alive.filter(r => r.dirs.some(d => d.dir === dir && d.auth));
    const free = own.filter(r => r.dirs.some(d => d.dir === dir && (d.freeze !== 'frozen' || state.place.rules.includes('freeze'))));
    return html`<span><code>${dir}</code> ${free.length ? free.map(r => chip(r.name)) : html`<b>nobody</b>${own.length ? html`, it is <b class="ice">frozen</b>` : nothing}`}</span>`;
  })}</p>`;
}

/** @param {Look} seen @param {string} name the monitor or a client */
function other(seen, name) {
  const here = seen.offers.filter(o => o.at === name);
  const monitor = name === 'monitor';
  if (!monitor && !here.length) return nothing;
  return html`<section class="other" aria-label=${monitor ? 'Monitor' : `Client ${name}`}><h3>${monitor ? 'Monitor' : `Client ${name}`}</h3>
    ${monitor ? html`<span class="quiet">${seen.map}</span>` : nothing}${offers(here)}</section>`;
}
