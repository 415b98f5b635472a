/**
 * Renders the left panel: a lesson's introduction with links to its parts, or the description of a finding.
 * @import {Lesson, Part} from 'tern/types.js'
 */
import { html, nothing } from 'lit-html';
import { data, model } from 'tern/data.js';
import { PARTS, findingOf, lessonOf } from 'tern/exercise.js';
import { isDone } from 'tern/progress.js';
import { line, prose } from 'tern/prose.js';
import { state } from 'tern/state.js';

export function lesson() {
  const { place } = state;
  const it = lessonOf(place);
  return it ? taught(it) : finding();
}

/** @param {Lesson} it */
const taught = it => html`<p class="quiet">Lesson ${data.lessons.indexOf(it) + 1} of ${data.lessons.length} · <a href="#">All lessons</a></p>
  <h2 tabindex="-1">${it.title}</h2><div class="idea">${prose(it.idea)}</div>
  <nav class="parts" aria-label="Parts of the lesson">${/** @type {Part[]} */ (Object.keys(PARTS)).map(part => html`<a href="#lesson=${it.id}&part=${part}" data-key="p${part}" aria-current=${part === state.place.part ? 'step' : nothing}>
    ${PARTS[part]}${isDone(it.id, part) ? html` <span aria-hidden="true">✓</span><span class="unseen"> done</span>` : nothing}</a>`)}</nav>`;

function finding() {
  const it = findingOf(state.place);
  if (!it) return nothing;
  return html`<p class="quiet">Exercise ${data.findings.indexOf(it) + 1} of ${data.findings.length}: a finding in the model of Ceph 14.2.9</p>
    <h2 tabindex="-1">${line(it.title)}</h2><div class="idea">${prose(`**On real Ceph:** ${it.evidence}. The command \`tern findings ${it.name}\` has the details.\n\n**An operator would see:** ${it.seen}`)}
      <p class="quiet">${line(model(it.task.model)?.purpose ?? '')}</p></div>
    <p><a href="#lesson=free&model=${it.task.model}">Play freely with these servers</a></p>`;
}
