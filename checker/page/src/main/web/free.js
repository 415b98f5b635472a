/** The panel for free play, with the choice of model, repairs and rules, and the search form. */
import { html, nothing } from 'lit-html';
import { change, keep, open } from 'tern/actions.js';
import { START } from 'tern/address.js';
import { configOf, data, model, packedOf } from 'tern/data.js';
import { finder } from 'tern/finder.js';
import { graphOf } from 'tern/graph.js';
import { catalogue } from 'tern/kernel.js';
import { state } from 'tern/state.js';
import { named, plural } from 'tern/words.js';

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

/** The graphs that free play offers. */
const GRAPHS = data.graphs.filter(it => it.whole && !it.trace);

export const hasFreePlay = () => GRAPHS.length + data.models.length > 0;

/** @param {string} value @param {string} text @param {string} current */
const option = (value, text, current) => html`<option value=${value} .selected=${value === current}>${text}</option>`;

/** @param {Event} event */
const chosen = event => /** @type {HTMLSelectElement} */ (event.target).value;

/** The settings that the lists were last rendered for. The lists are long, so a step does not render them again. */
let rendered = { key: '', lists: html`` };

export function free() {
  const { model: name, set, repairs, rules } = state.place;
  const key = [name, set, repairs, rules].join('|');
  if (key !== rendered.key) rendered = { key, lists: html`${protocols()}${packedOf(state.place) ? nothing : variants()}` };
  return html`<h2 tabindex="-1">Free play</h2>${rendered.lists}${finder()}`;
}

function protocols() {
  const { place } = state;
  const graph = graphOf(packedOf(place));
  const ownTree = !graph && /^Shape=\[/m.test(place.set);
  const current = graph ? named(place) : ownTree ? 'The tree of the trace' : place.model;
  const about = data.served ? `Tern computes the steps of ${current} as you take them.` : graph ? `This page holds ${plural(graph.states.length, 'state')} of ${current}.` : model(current)?.purpose ?? '';
  const group = (/** @type {string} */ label, /** @type {string[][]} */ all) => (all.length ? html`<optgroup label=${label}>${all.map(([value, text]) => option(value, text, current))}</optgroup>` : nothing);
  return html`${GRAPHS.length + data.models.length > 1 ? html`<label>Model<select data-key="model" @change=${choose}>
      ${model(current) || GRAPHS.some(it => named(it) === current) ? nothing : option(current, current, current)}
      ${group(data.title || 'From the textbook', GRAPHS.map(it => [named(it), named(it)]))}
      ${group('Ceph: good first models', [...FIRST].filter(([it]) => model(it)))}
      ${group('Ceph: all other models', data.models.filter(it => !FIRST.has(it.name)).map(it => [it.name, `${it.name}: ${it.purpose.replace(/^(.{60}\S*).+/, '$1 …')}`]))}</select></label>` : nothing}
    <p class="quiet">${ownTree ? 'This trace has its own ranks, directories and bounds.' : about} ${graph || ownTree ? nothing : html`<code>${place.set}</code>`}</p>`;
}

/** @param {Event} event */
function choose(event) {
  const graph = GRAPHS.find(it => named(it) === chosen(event));
  if (!graph) return change({ model: chosen(event), set: '' });
  keep();
  return open({ ...START, view: 'free', model: graph.model, set: graph.set });
}

const isReef = () => configOf(state.place).match(/^Reef=.*/gm)?.pop() === 'Reef=TRUE';

/** Renders the choice of repairs and rules for a model of Ceph. */
function variants() {
  const { place } = state;
  const { repairs } = catalogue();
  const known = ['', 'all', ...repairs.map(r => `all -${r.name}`)].includes(place.repairs);
  return html`<label>Variant<select data-key="protocol" @change=${(/** @type {Event} */ e) => change({ repairs: chosen(e) })}>
      ${option('', `modelled on Ceph ${isReef() ? '18' : '14.2.9'}`, place.repairs)}${option('all', 'with every repair', place.repairs)}
      ${known ? nothing : option(place.repairs, `with ${place.repairs}`, place.repairs)}
      <optgroup label="With every repair except">${repairs.map(r => option(`all -${r.name}`, `${r.name}: ${r.sentence}`, place.repairs))}</optgroup></select></label>
    <fieldset><legend>Rules in force</legend>${Object.entries(RULES).map(([rule, text]) => html`<label class="check"><input type="checkbox" data-key=${rule}
      .checked=${!place.rules.split(' ').includes(rule)} @change=${() => toggle(rule)}> ${text}</label>`)}</fieldset>`;
}

/** @param {string} rule */
function toggle(rule) {
  const gone = state.place.rules.split(' ').filter(Boolean);
  change({ rules: Object.keys(RULES).filter(r => gone.includes(r) !== (r === rule)).join(' ') });
}
