/**
 * Renders text with the names of nodes in their colours, and tooltips for Ceph's terms. No text is ever parsed as HTML.
 * @import {TemplateResult} from 'lit-html'
 * @import {Prose} from 'tern/types.js'
 */
import { html, nothing } from 'lit-html';
import { data } from 'tern/data.js';
import { isCeph } from 'tern/run.js';
import { state } from 'tern/state.js';

const COLOURS = 6;

/** Returns the class that gives a node its colour. @param {string} name */
export function colour(name) {
  const nodes = state.seen?.nodes ?? [];
  const index = nodes.findIndex(it => it.name === name);
  return index < 0 || nodes[index].neutral ? 'neutral' : `r${index % COLOURS}`;
}

/** @param {string} name */
export const chip = name => html`<b class="who ${colour(name)}">${name}</b>`;

/** Tells screen readers that the last step has changed the text before. @param {boolean | undefined} isNew */
export const change = isNew => (isNew ? html`<span class="unseen"> (changed)</span>` : nothing);

/** @param {string[]} texts @returns {string} a pattern that matches the longest of the texts, or nothing if there are none */
const anyOf = texts => texts.toSorted((a, b) => b.length - a.length).map(it => it.replace(/[^\w\s]/g, '\\$&').replace(/\s+/g, '\\s+')).join('|') || '(?!)';

const meanings = new Map(data.glossary.map(({ word, meaning }) => [word.toLowerCase(), meaning]));
const CEPH = new RegExp(`\`([^\`]+)\`|\\b(r\\d)\\b|\\b(${anyOf([...meanings.keys()])})(?:e?s)?\\b`, 'gi');

/** Returns a pattern for the current protocol, with groups for code, a node's name and a term. A name that may be an everyday word, such as "a", is left out. */
const tokens = () => (isCeph() ? CEPH : new RegExp(`()\\b(${anyOf((state.seen?.nodes ?? []).map(it => it.name).filter(name => /\d|.{4}/.test(name)))})\\b`, 'g'));

/**
 * Renders one line of text. Pass false for `explained` to omit the tooltips, as inside a button.
 * @param {string} text
 * @param {boolean} [explained]
 */
export function line(text, explained = true) {
  /** @type {(string | TemplateResult)[]} */
  const parts = [];
  const seen = new Set();
  let end = 0;
  for (const match of text.matchAll(tokens())) {
    const [all, code, node, word] = match;
    const meaning = word && meanings.get(word.toLowerCase().replace(/\s+/g, ' '));
    if (word && (!explained || !meaning || seen.has(meaning))) continue;
    parts.push(text.slice(end, match.index));
    end = match.index + all.length;
    if (code) parts.push(html`<code>${code}</code>`);
    else if (node) parts.push(html`<b class="name ${colour(node)}">${node}</b>`);
    else if (meaning) {
      seen.add(meaning);
      parts.push(html`<span class="word" role="button" tabindex="0" data-meaning=${meaning}>${all}</span>`);
    }
  }
  return [...parts, text.slice(end)];
}

/** Renders the Markdown of a lesson. @param {Prose[]} all @returns {unknown[]} */
export const prose = all => all.map(it => {
  if (typeof it === 'string') return line(it);
  const [tag, ...children] = it;
  switch (tag) {
    case 'code': return html`<code>${children[0]}</code>`;
    case 'pre': return html`<figure class="listing">${children[1] ? html`<figcaption>${children[1]}</figcaption>` : nothing}<pre tabindex="0">${children[0]}</pre></figure>`;
    case 'a': return html`<a href=${children[0]} rel="noreferrer">${children.slice(1).map(text)}</a>`;
    case 'em': return html`<em>${prose(children)}</em>`;
    case 'strong': return html`<strong>${prose(children)}</strong>`;
    case 'ul': return html`<ul class="list">${prose(children)}</ul>`;
    case 'ol': return html`<ol class="list">${prose(children)}</ol>`;
    case 'olFrom': return html`<ol class="list" start=${children[0]}>${prose(children.slice(1))}</ol>`;
    case 'li': return html`<li>${prose(children)}</li>`;
    case 'quote': return html`<blockquote>${prose(children)}</blockquote>`;
    case 'h': return html`<h3>${prose(children)}</h3>`;
    case 'br': return html`<br>`;
    default: return html`<p>${prose(children)}</p>`;
  }
});

/** Returns Markdown without its markup. @param {Prose} it @returns {string} */
export const text = it => (typeof it === 'string' ? it : it.slice(1).map(text).join(''));
