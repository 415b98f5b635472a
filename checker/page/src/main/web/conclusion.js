/**
 * Renders the end of a task: its conclusion, the lesson's concept after the last task, and the link to the next one. The
 * conclusion speaks of the state in which the goal was reached, so it is shown only there.
 * @import {Exercise} from 'tern/types.js'
 */
import { html, nothing } from 'lit-html';
import { after, lessonOf, partsOf } from 'tern/exercise.js';
import { line, prose } from 'tern/prose.js';
import { state } from 'tern/state.js';

/** @param {Exercise} exercise @param {unknown} buttons */
export function conclusion(exercise, buttons) {
  const lesson = lessonOf(state.place);
  const concept = lesson && partsOf(lesson).at(-1) === exercise.part ? lesson.concept : undefined;
  const steps = state.seen?.scenes.slice(exercise.begin.length, state.solvedAt ?? undefined) ?? [];
  const isPast = state.solvedAt !== null && state.solvedAt < state.place.at;
  return html`${isPast ? html`<p>That was in step ${state.solvedAt}, and the run has gone on since.</p>` : exercise.done.map(it => (it[0] === 'pre' && steps.length
      ? html`<div class="beside">${prose([it])}<figure><figcaption>Your steps</figcaption><ol class="list">${steps.map(s => html`<li>${line(s.at, false)}: ${s.label}</li>`)}</ol></figure></div>`
      : prose([it])))}
    ${concept ? html`<section class="concept" aria-label="The concept"><h3>Concept: ${concept.name}</h3>${prose(concept.text)}</section>` : nothing}
    <div class="row">${onward()}${buttons}</div>`;
}

export function onward() {
  const next = after(state.place);
  return next ? html`<a class="go" data-key="next" href=${next.href}>${next.text}</a>` : nothing;
}
