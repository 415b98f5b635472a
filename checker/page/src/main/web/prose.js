/**
 * Renders text with `code` and **strong** markup, server names in their colours, and tooltips for glossary terms.
 * @import {TemplateResult} from 'lit-html'
 */
import { html } from 'lit-html';
import { data } from 'tern/data.js';

/** @param {string} name */
export const chip = name => html`<b class="who ${name}">${name}</b>`;

const words = new Map(data.glossary.map(({ word, meaning }) => [word.toLowerCase(), meaning]));
const escaped = [...words.keys()].sort((a, b) => b.length - a.length).map(w => w.replace(/[^\w\s]/g, '\\$&').replace(/\s+/g, '\\s+'));
const TOKENS = new RegExp(`\`([^\`]+)\`|\\*\\*([^*]+)\\*\\*|\\b(r\\d)\\b${escaped.length ? `|\\b(${escaped.join('|')})(?:e?s)?\\b` : ''}`, 'gi');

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
  for (const match of text.matchAll(TOKENS)) {
    const [all, code, strong, server, word] = match;
    const meaning = word && words.get(word.toLowerCase().replace(/\s+/g, ' '));
    if (word && (!explained || !meaning || seen.has(meaning))) continue;
    parts.push(text.slice(end, match.index));
    end = match.index + all.length;
    if (code) parts.push(html`<code>${code}</code>`);
    else if (strong) parts.push(html`<strong>${strong}</strong>`);
    else if (server) parts.push(html`<b class="name ${server}">${server}</b>`);
    else if (meaning) {
      seen.add(meaning);
      parts.push(html`<span class="word" role="button" tabindex="0" data-meaning=${meaning}>${all}</span>`);
    }
  }
  return [...parts, text.slice(end)];
}

/** Renders paragraphs that are separated by empty lines. A fenced paragraph is shown as terminal output. @param {string} text */
export const prose = text => text.split(/\n\s*\n/).filter(Boolean)
  .map(paragraph => paragraph.startsWith('```') ? html`<pre class="output">${paragraph.slice(4, -4)}</pre>` : html`<p>${line(paragraph)}</p>`);
