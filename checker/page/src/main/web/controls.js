/** Renders the buttons that move through the run, ask for a hint and start again. */
import { html, nothing } from 'lit-html';
import { go, restart } from 'tern/actions.js';
import { exerciseOf, isPrepared, sameRules } from 'tern/exercise.js';
import { player } from 'tern/player.js';
import { state } from 'tern/state.js';
import { hint, hintButton } from 'tern/task.js';

export function controls() {
  const { place, place: { at, steps } } = state;
  const exercise = exerciseOf(place);
  const moved = steps.length !== (exercise?.begin.length ?? 0) || at < steps.length || (exercise && !isPrepared(exercise, steps)) || !sameRules(exercise ?? place, place);
  return html`${hint()}<div class="controls">
    <button type="button" class="icon" data-key="back" ?disabled=${!at} aria-label="One step back" title="One step back" @click=${() => go(at - 1)}>‹</button>
    <button type="button" class="icon" data-key="on" ?disabled=${at === steps.length} aria-label="One step forward" title="One step forward" @click=${() => go(at + 1)}>›</button>
    ${player()}
    ${place.view === 'trace'
      ? html`<input type="range" data-key="slider" aria-label="Step" max=${steps.length} .value=${String(at)} @input=${(/** @type {Event} */ event) => go(/** @type {HTMLInputElement} */ (event.target).valueAsNumber)}>`
      : html`<span class="gap"></span>${moved ? html`<button type="button" class="act" data-key="restart" @click=${restart}>Start over</button>` : nothing}${hintButton()}`}</div>`;
}
