/**
 * Renders the task above the servers, with the reader's progress, hints and the conclusion.
 * @import {Exercise} from 'tern/types.js'
 */
import { html, nothing } from 'lit-html';
import { go, replay, restart, walk } from 'tern/actions.js';
import { after, exerciseOf } from 'tern/exercise.js';
import { soFar, task as current, toGo } from 'tern/hint.js';
import { links } from 'tern/notice.js';
import { predict } from 'tern/predict.js';
import { line, prose } from 'tern/prose.js';
import { changed, state } from 'tern/state.js';
import { closedBy, distance, looking } from 'tern/tutor.js';
import { capital, node, plural, tight } from 'tern/words.js';

export function task() {
  const exercise = exerciseOf(state.place);
  if (!exercise) return nothing;
  return html`<section id="task" class="task ${state.solved ? 'solved' : ''}" aria-label="What to do" tabindex="-1">
    ${exercise.rule ? html`<p class="gone-rule"><b>No longer true:</b> ${line(exercise.rule)}</p>` : nothing}
    <div class="asked">${prose(exercise.text)}</div>
    ${exercise.part === 'predict' ? predict(exercise) : current() ? standing(exercise) : replayed()}</section>`;
}

/** @param {Exercise} exercise */
function standing(exercise) {
  if (state.solved) return solved(exercise);
  const far = toGo();
  const moved = state.place.steps.length > exercise.begin.length;
  return html`${far && 'never' in far ? closed(exercise) : hint(exercise)}
    <div class="row">
      ${far && 'never' in far ? nothing : html`<button type="button" class="act" data-key="hint" aria-pressed=${state.hint} @click=${askHint}>Hint</button>`}
      ${moved ? html`<button type="button" class="act" data-key="restart" @click=${restart}>Start again</button>` : nothing}
      ${skip(exercise)}</div>`;
}

function askHint() {
  state.hint = true;
  changed();
}

/** @param {Exercise} exercise */
function hint(exercise) {
  if (!state.hint) return nothing;
  const far = distance(exercise, soFar());
  if (!far) return html`<p class="verdict" role="status">Trying every order of events … ${(looking() ?? 0).toLocaleString('en')} states</p>`;
  if ('problem' in far) return html`<p class="verdict" role="status">${far.problem}</p>`;
  if (!('way' in far)) return nothing;
  const next = state.seen?.offers.find(o => tight(o.title) === tight(far.way[0]));
  const says = state.seen?.letters[next?.letter ?? -1]?.says;
  return html`<p class="verdict" role="status">${capital(plural(far.way.length, 'step'))} to go. ${next ? html`Next: <b>${says ? `“${says}”` : next.label}</b>, at ${line(node(next.at), false)}; it is outlined below.` : nothing}</p>`;
}

/** Renders the notice that the goal is unreachable, with the step that caused this and a button to go back before it. @param {Exercise} exercise */
function closed(exercise) {
  const { place, seen } = state;
  const by = closedBy(exercise, soFar());
  const scene = by === undefined ? undefined : seen?.scenes[by - 1];
  if (!by || !scene) return html`<p class="verdict other" role="status">You can no longer reach the goal from here.</p>`;
  const before = distance(exercise, place.steps.slice(0, by - 1));
  const lost = before && 'way' in before ? before.way.length : 0;
  return html`<div class="verdict other" role="status"><p>You can no longer reach the goal from here. Step ${by} made the goal unreachable:
      ${scene.arrival ? html`${line(scene.at)} got ${scene.label}` : html`“${scene.label}”`}. ${line(scene.reason)}
      ${lost ? `Before it, ${plural(lost, 'step')} would have been enough.` : nothing}</p>
    <div class="row"><button type="button" class="go" data-key="undo" @click=${() => go(by - 1)}>Go back to before step ${by}</button></div></div>`;
}

/** @param {Exercise} exercise */
function solved(exercise) {
  const { place } = state;
  const kept = exercise.begin.every((step, i) => tight(step) === tight(place.steps[i]));
  const taken = place.steps.length - (kept ? exercise.begin.length : 0);
  const best = distance(exercise, exercise.begin);
  const least = kept && best && 'way' in best ? best.way.length : undefined;
  const compared = least === undefined ? '.' : taken > least ? `; ${least} are enough.` : '. There is no shorter path.';
  const next = after(place);
  return html`<div class="verdict good" role="status"><p><b>${exercise.part === 'break' ? 'You broke it' : 'Done'}</b> in ${plural(taken, 'step')}${compared}</p>${prose(exercise.done)}
    <div class="row">${exercise.part === 'break' && (place.repairs !== 'all' || place.rules) ? html`<button type="button" class="act" data-key="again" @click=${replay}>Replay with all rules and repairs</button>` : nothing}
    <a class="go" data-key="next" href=${next.href}>${next.text}</a></div></div>`;
}

/** Renders a button that takes all but the last three steps of a long path to the goal. @param {Exercise} exercise */
function skip(exercise) {
  const far = distance(exercise, soFar());
  if (!far || !('way' in far) || far.way.length < 8 || state.place.at < exercise.begin.length + 3) return nothing;
  const some = far.way.length - 3;
  return html`<button type="button" class="act" data-key="skip" @click=${() => walk(far.way.slice(0, some))}>Take the next ${some} steps for me</button>`;
}

function replayed() {
  const next = after(state.place);
  return html`${state.replayed ? html`<div class="verdict good" role="status"><p>${line(state.replayed.text, false)}</p></div>` : nothing}
    <div class="row">${links(state.replayed?.links)}<button type="button" class="act" data-key="restart" @click=${restart}>Start again</button><a class="go" data-key="next" href=${next.href}>${next.text}</a></div>`;
}
