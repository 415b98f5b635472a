/**
 * Renders the left panel: a lesson's introduction with links to its parts, or the description of a finding or an exercise.
 * @import {Finding, Lesson} from 'tern/types.js'
 */
import { html, nothing } from 'lit-html';
import { write } from 'tern/address.js';
import { data, model } from 'tern/data.js';
import { PARTS, findingOf, lessonOf, linkTo, partsOf } from 'tern/exercise.js';
import { isDone } from 'tern/progress.js';
import { line, prose } from 'tern/prose.js';
import { changed, state } from 'tern/state.js';
import { LEVELS, named } from 'tern/words.js';

/** The heading whose introduction the reader has unfolded. Only a narrow screen and large type fold it. */
let unfolded = '';

export function lesson() {
  const { place } = state;
  const [taught, found] = [lessonOf(place), findingOf(place)];
  if (taught) return html`${introduction(`Lesson ${taught.label}`, taught.title, prose(taught.idea), place.part !== partsOf(taught)[0])}${parts(taught)}`;
  if (found) return finding(found);
  return introduction('An exercise', named(place), html`<p>Click a message to deliver it, or a button to let a node act, until you have reached the goal.</p>
    <p><a href=${write({ ...place, goal: '', task: '' })}>Play freely from here</a></p>`);
}

/** @param {string} kind @param {string} title @param {unknown} text @param {boolean} [read] whether an earlier part has shown the text */
function introduction(kind, title, text, read = false) {
  const open = unfolded === title;
  const toggle = () => {
    unfolded = open ? '' : title;
    changed();
  };
  return html`<div class="heading"><p class="quiet">${kind}</p><h2 tabindex="-1">${title}</h2></div>
    <div class="idea ${open ? '' : 'folded'} ${read ? 'read' : ''}"><div>${text}</div><button type="button" class="fold" data-key="fold" aria-expanded=${open} @click=${toggle}>${open ? 'Less' : read ? 'Intro' : 'Read on'}</button></div>`;
}

/** @param {Lesson} it */
const parts = it => html`<nav class="parts" aria-label="Parts of the lesson">${partsOf(it).map(part => html`<a href=${linkTo(it, part)} data-key="p${part}" aria-current=${part === state.place.part ? 'step' : nothing}>
  ${PARTS[part]}${isDone(it.id, part) ? html` <span aria-hidden="true">✓</span><span class="unseen"> done</span>` : nothing}</a>`)}</nav>`;

/** @param {Finding} it */
const finding = it => introduction(`Exercise ${data.findings.indexOf(it) + 1} of ${data.findings.length} · ${LEVELS[it.level - 1]}`, it.title, html`
  <p><b>In Tern’s model of Ceph:</b> ${line(it.consequence)}</p>
  <p><b>On real Ceph:</b> ${it.evidence}. (Nautilus, Pacific, Reef and Tentacle are releases 14, 16, 18 and 20.) The command <code>tern findings ${it.name}</code> has the details.</p>
  <p><b>An operator would see:</b> ${line(it.seen)}</p>
  <p class="quiet">${line(model(it.task.model)?.purpose ?? '')}</p>
  <p><a href="#lesson=free&model=${it.task.model}">Play freely with these servers</a></p>`);
