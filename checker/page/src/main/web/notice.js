/**
 * Renders a notice: one sentence about a problem, with links for continuing.
 * @import {Notice} from 'tern/types.js'
 */
import { html, nothing } from 'lit-html';
import { changed, state } from 'tern/state.js';
import { ofRun } from 'tern/statement.js';

/** @param {Notice['links']} all */
export const links = (all = []) => all.map(l => html`<a class="act" href=${l.href}>${l.text}</a>`);

export function notice() {
  const it = ofRun(state.notice);
  if (!it) return nothing;
  const unchecked = it.more?.some(text => text.includes(' (unchecked): '));
  return html`<div class="notice" role="alert"><p>${it.text}</p>${it.detail ? html`<p class="quiet">${it.detail}</p>` : nothing}
    ${it.more?.length ? html`<details open><summary>${unchecked ? 'The remaining steps, as recorded' : 'More'}</summary>
      <div class="lines" tabindex="0">${it.more.map(text => html`<p>${text}</p>`)}</div></details>` : nothing}
    <div class="row">${links(it.links)}<button type="button" class="act" data-key="close" @click=${close}>Close</button></div></div>`;
}

function close() {
  state.notice = null;
  changed();
}
