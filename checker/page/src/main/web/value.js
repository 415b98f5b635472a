/**
 * Draws values: a list as a row of cells, an enum constant as a badge, and a record as a cell with a legend.
 * @import {Term} from 'tern/term.js'
 */
import { html, nothing } from 'lit-html';
import { line } from 'tern/prose.js';
import { state } from 'tern/state.js';
import { isConstant, parse } from 'tern/term.js';
import { cutOff } from 'tern/words.js';

/** The numbers of styles for badges and for cells. */
const TONES = 4;
const TINTS = 6;

/** The length above which a value is folded, and that above which even an opened one is plain text. */
const FOLDED = 300;
const DRAWN = 10000;

/** Renders the value of a node's field. @param {string} text */
export const value = text => (text.length > FOLDED
  ? html`<details class="long"><summary>${cutOff(text, FOLDED / 2)}</summary>${text.length > DRAWN ? text : draw(parse(text))}</details>` : draw(parse(text)));

/** Renders a message or a step's label: its name, and then its fields. @param {string} text */
export function call(text) {
  const shown = cutOff(text, FOLDED);
  const term = parse(shown);
  return term.kind === 'record' ? html`<b>${term.name}</b> <span class="arguments">${fields(term)}</span>` : html`<b>${shown}</b>`;
}

/** Returns the name of a message without its fields. @param {string} text */
export const nameOf = text => parse(text).name || text;

/** @param {Term} term @returns {unknown} */
function draw(term) {
  const { kind, name, parts } = term;
  if (kind === 'atom') return isConstant(name) ? html`<span class="badge tone${(state.seen?.constants?.get(name) ?? 0) % TONES}">${name}</span>` : line(name, false);
  if (!parts.length) return html`<span class="none">${name || (kind === 'list' ? 'empty' : 'none')}</span>`;
  if (kind === 'list') return cells(parts.map(it => it.term));
  if (kind === 'set') return html`{${parts.map((it, i) => html`${i ? ', ' : ''}${draw(it.term)}`)}}`;
  if (kind === 'map') return fields(term);
  return html`${cell(term, html`<small class="type">${name}</small> ${values(term)}`)}${legend(term)}`;
}

/** @param {Term} term */
const fields = ({ parts }) => parts.map(({ key, term }) => html`<span class="part">${key ? html`<small>${line(key, false)}&nbsp;</small>` : nothing}${draw(term)}</span> `);

/** Renders a record's fields without their names. @param {Term} record */
const values = record => record.parts.map((it, i) => html`${i ? ' · ' : ''}${draw(it.term)}`);

/** Returns the names of a record's fields, if it has them. @param {Term} record */
const keys = record => (record.kind === 'record' && record.parts[0]?.key ? record.parts.map(it => it.key).join(' · ') : '');

/** @param {Term} record */
const legend = record => (keys(record) ? html` <small class="keys">${keys(record)}</small>` : nothing);

/** @param {Term} term @param {unknown} content */
const cell = (term, content) => html`<span class="cell ${tint(term.parts[0]?.term ?? term)}" title=${keys(term) ? `${term.name}: ${keys(term)}` : nothing}>${content}</span>`;

/** Renders a list. If its elements are records of one type, the names of their fields appear once, after the cells. @param {Term[]} all */
function cells(all) {
  const alike = all.every(it => keys(it) && it.name === all[0].name);
  const element = (/** @type {Term} */ it) => (alike ? cell(it, values(it)) : it.kind === 'record' ? draw(it) : cell(it, draw(it)));
  return html`<span class="cells">${all.map(element)}</span>${alike ? legend(all[0]) : nothing}`;
}

/** Returns the class that gives one colour to all cells that begin with the same number, such as a term. @param {Term} term */
const tint = term => (/^\d{1,9}$/.test(term.name) ? `tint${Number(term.name) % TINTS}` : '');
