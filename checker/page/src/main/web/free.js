/** The panel for free play, with the choice of model, repairs and rules, and the search form. */
import { html, nothing } from 'lit-html';
import { change } from 'tern/actions.js';
import { data, model } from 'tern/data.js';
import { finder } from 'tern/finder.js';
import { catalogue } from 'tern/kernel.js';
import { line } from 'tern/prose.js';
import { state } from 'tern/state.js';

/** The rules that can be switched off, with their labels. */
const RULES = {
  order: 'Messages arrive in order',
  loss: 'No message is lost',
  duplication: 'No message arrives twice',
  freeze: 'No request enters a frozen directory',
  warning: 'Bystanders record warnings',
  journal: 'Imports are journalled before they are acknowledged',
};

/** The models recommended to a newcomer, with their labels. */
const FIRST = new Map([
  ['handover', 'Two servers, one directory'],
  ['cancel', 'Either server may give up'],
  ['bystander', 'A third server has a copy'],
  ['exporter-recovers', 'A server crashes and returns'],
  ['drain', 'A server has to leave'],
]);

export function free() {
  const { place } = state;
  const { repairs } = catalogue();
  const option = (/** @type {string} */ value, /** @type {string} */ text, /** @type {string} */ current) => html`<option value=${value} .selected=${value === current}>${text}</option>`;
  const known = ['', 'all', ...repairs.map(r => `all -${r.name}`)].includes(place.repairs);
  const chosen = (/** @type {Event} */ e) => /** @type {HTMLSelectElement} */ (e.target).value;
  return html`<h2 tabindex="-1">Free play</h2>
    <label>Model<select data-key="model" @change=${(/** @type {Event} */ e) => change({ model: chosen(e), set: '' })}>
      ${model(place.model) ? nothing : option(place.model, place.model, place.model)}
      <optgroup label="Good first models">${[...FIRST].map(([name, text]) => option(name, text, place.model))}</optgroup>
      <optgroup label="All other models">${data.models.filter(m => !FIRST.has(m.name)).map(m => option(m.name, m.name, place.model))}</optgroup></select></label>
    <p class="quiet">${line(model(place.model)?.purpose ?? '')} <code>${place.set}</code></p>
    <label>Protocol<select data-key="protocol" @change=${(/** @type {Event} */ e) => change({ repairs: chosen(e) })}>
      ${option('', 'modelled on Ceph 14.2.9', place.repairs)}${option('all', 'with every repair', place.repairs)}
      ${known ? nothing : option(place.repairs, `with ${place.repairs}`, place.repairs)}
      <optgroup label="With every repair except">${repairs.map(r => option(`all -${r.name}`, `${r.name}: ${r.sentence}`, place.repairs))}</optgroup></select></label>
    <fieldset><legend>Rules in force</legend>${Object.entries(RULES).map(([rule, text]) => html`<label class="check"><input type="checkbox" data-key=${rule}
      .checked=${!place.rules.split(' ').includes(rule)} @change=${() => toggle(rule)}> ${text}</label>`)}</fieldset>
    ${finder()}`;
}

/** @param {string} rule */
function toggle(rule) {
  const gone = state.place.rules.split(' ').filter(Boolean);
  change({ rules: Object.keys(RULES).filter(r => gone.includes(r) !== (r === rule)).join(' ') });
}
