/**
 * Renders the current state: the truth of each property, and a card for each node.
 * @import {Look, Node} from 'tern/types.js'
 */
import { html, nothing } from 'lit-html';
import { isSafety } from 'tern/graph.js';
import { change, chip, colour } from 'tern/prose.js';
import { isCeph } from 'tern/run.js';
import { state } from 'tern/state.js';
import { isEndingShown } from 'tern/step.js';
import { isConstant } from 'tern/term.js';
import { server, writers } from 'tern/tree.js';
import { value } from 'tern/value.js';
import { cutOff } from 'tern/words.js';

/** @param {Look} seen */
export const stage = seen => html`<div class="state">${isCeph() ? writers(seen) : html`<div class="global">${properties(seen)}
  ${seen.shared.map((it, i) => html`<section class="shared" aria-label=${it.name}><b>${it.name}</b>${it.fields.length ? nothing : 'nothing yet'}${fields(it, state.before?.shared[i])}</section>`)}</div>`}
  <div class="nodes">${seen.nodes.map(it => card(seen, it, state.before?.nodes.find(old => old.name === it.name)))}</div></div>`;

/** Renders the truth of each property, apart from a violation that the page states above. @param {Look} seen */
const properties = seen => (seen.properties.length ? html`<ul class="truth" aria-label="Properties">${seen.properties.map(({ name, kind, value: holds }) => {
  const [style, sign, text] = isSafety(kind)
    ? (holds ? ['holds', '✓', 'holds'] : ['broken', '✗', 'does not hold'])
    : (holds ? ['met', '●', 'true here'] : ['open', '○', 'false here']);
  if (style === 'broken' && isEndingShown(seen)) return nothing;
  return html`<li class=${style} title="${name}: ${kind}"><span aria-hidden="true">${sign}</span> ${name} <small>${text}</small></li>`;
})}</ul>` : nothing);

/** Returns the name of a node's group, which is its own name without the number. @param {Node} node */
const group = node => node.name.replace(/\s*\d+$/, '');

/** @param {Look} seen @param {Node} node @param {Node | undefined} old the node before the last step */
function card(seen, node, old) {
  const peers = seen.nodes.filter(it => group(it) === group(node)).length;
  const isNew = old && node.status !== '' && old.status !== node.status;
  return html`<article class="node ${colour(node.name)} of${Math.min(peers, 5)} ${node.down ? 'down' : ''}" data-node=${node.name} aria-label=${node.name}>
    <header>${chip(node.name)}<span class=${isNew ? 'new' : ''}>${node.status}${change(isNew)}</span></header>
    ${node.rank ? server(node.rank, old?.rank) : fields(node, old)}</article>`;
}

/**
 * Renders the fields of a node, and marks those that the last step changed. A node's only badge needs no visible name.
 * @param {Node} node @param {Node | undefined} old
 */
function fields(node, old) {
  const before = new Map(old?.fields);
  const badges = node.fields.filter(([, text]) => isConstant(text));
  return html`<dl class="fields">${node.fields.map(([name, text]) => {
    const isNew = old && before.get(name) !== text;
    return html`<div class=${isNew ? 'new' : ''} title=${isNew && before.has(name) ? cutOff(`Before this step: ${before.get(name)}`, 300) : nothing}><dt class=${badges.length === 1 && badges[0][0] === name ? 'unseen' : ''}>${name}</dt><dd>${value(text)}${change(isNew)}</dd></div>`;
  })}</dl>`;
}
