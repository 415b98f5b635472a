/**
 * Renders the task above the nodes, with the reader's progress and the hints.
 * @import {Exercise} from 'tern/types.js'
 */
import { html, nothing } from 'lit-html';
import { go, replay, walk } from 'tern/actions.js';
import { conclusion, onward } from 'tern/conclusion.js';
import { exerciseOf, isPrepared, sameRules } from 'tern/exercise.js';
import { soFar, task as current, toGo } from 'tern/hint.js';
import { links } from 'tern/notice.js';
import { predict } from 'tern/predict.js';
import { line, prose } from 'tern/prose.js';
import { isCeph } from 'tern/run.js';
import { changed, isSolved, state } from 'tern/state.js';
import { ofRun } from 'tern/statement.js';
import { closedBy, distance, looking } from 'tern/tutor.js';
import { call } from 'tern/value.js';
import { capital, node, plural, tight } from 'tern/words.js';

export function task() {
  const exercise = exerciseOf(state.place);
  if (!exercise) return nothing;
  return html`<section id="task" class="task ${isSolved() ? 'solved' : ''}" aria-label="What to do" tabindex="-1">
    ${exercise.rule.length ? html`<p class="gone-rule"><b>No longer true:</b> ${prose(exercise.rule)}</p>` : nothing}
    <div class="asked">${prose(exercise.text)}</div>
    ${!sameRules(exercise, state.place) ? replayed() : exercise.part === 'predict' ? predict(exercise) : !current() ? unprepared(exercise) : isSolved() ? solved(exercise) : isClosed() ? closed(exercise) : nothing}</section>`;
}

/** Says why the state shown is not judged. @param {Exercise} exercise */
const unprepared = exercise => html`<p class="verdict">${isPrepared(exercise, state.place.steps) ? `The task begins after step ${exercise.begin.length}.`
  : 'This run lacks the steps that the task has prepared. Start over to do the task.'}</p>`;

/** Whether the goal is known to be unreachable from the state shown. */
const isClosed = () => 'never' in (toGo() ?? {});

export const hintButton = () => (current() && !isSolved() && !isClosed()
  ? html`<button type="button" class="act" data-key="hint" aria-pressed=${state.hint} @click=${askHint}>Hint</button>` : nothing);

function askHint() {
  state.hint = true;
  changed();
}

export function hint() {
  if (!state.hint || isSolved() || !current()) return nothing;
  const far = toGo();
  if (!far) return html`<p class="advice">Trying every order of events … ${(looking() ?? 0).toLocaleString('en')} states</p>`;
  if ('problem' in far) return html`<p class="advice">${far.problem}</p>`;
  if (!('way' in far)) return nothing;
  const next = state.seen?.offers.find(o => tight(o.title) === tight(far.way[0]));
  const letter = state.seen?.letters[next?.letter ?? -1];
  const what = letter ? html`${call(letter.says)} from ${line(node(letter.from), false)}${next?.mishap ? ` (${next.mishap})` : ''}` : call(next?.label ?? '');
  return html`<p class="advice">${capital(plural(far.way.length, 'step'))} to go.
    ${next ? html`Next${next.at ? html`, at ${line(node(next.at), false)}` : nothing}: ${what}.` : nothing} ${skip(far.way)}</p>`;
}

/** Renders the notice that the goal is unreachable, with the step that caused this and a button to go back before it. @param {Exercise} exercise */
function closed(exercise) {
  const { place, seen } = state;
  const by = closedBy(exercise, soFar());
  const scene = by === undefined ? undefined : seen?.scenes[by - 1];
  if (!by || !scene) return html`<p class="verdict other">The goal cannot be reached from here.</p>`;
  const before = distance(exercise, place.steps.slice(0, by - 1));
  const lost = before && 'way' in before ? before.way.length : 0;
  return html`<div class="verdict other"><p>You can no longer reach the goal from here. Step ${by} made the goal unreachable:
      ${scene.arrival && !scene.arrival.fate ? html`${line(scene.at)} got ${isCeph() ? scene.label : call(scene.label)}` : html`“${scene.label}”${scene.at ? html` at ${line(node(scene.at))}` : nothing}`}. ${isCeph() ? line(scene.reason) : nothing}
      ${lost ? `Before it, ${plural(lost, 'step')} would have been enough.` : nothing}</p>
    <div class="row"><button type="button" class="go" data-key="undo" @click=${() => go(by - 1)}>Go back to before step ${by}</button></div></div>`;
}

/** @param {Exercise} exercise */
function solved(exercise) {
  const { place } = state;
  const taken = (state.solvedAt ?? 0) - exercise.begin.length;
  const best = distance(exercise, exercise.begin);
  const least = best && 'way' in best && !best.mayBeShorter ? best.way.length : undefined;
  const compared = least === undefined ? '.' : taken > least ? `; ${least} ${least === 1 ? 'is' : 'are'} enough.` : '. There is no shorter path.';
  const remedy = exercise.rule.length ? 'the rule in force' : 'Tern’s repairs';
  const again = isCeph() && exercise.part === 'break' && (place.repairs !== 'all' || place.rules);
  return html`<div class="verdict good"><p><b>${exercise.part === 'break' ? 'You broke it' : 'Done'}</b> in ${plural(taken, 'step')}${compared}</p>
    ${conclusion(exercise, again ? html`<button type="button" class="act" data-key="again" @click=${() => replay(remedy)}>Replay with ${remedy}</button>` : nothing)}</div>`;
}

/** Renders a button that takes all but the last three steps of a long path to the goal. @param {string[]} way */
const skip = way => (way.length < 8 ? nothing
  : html`<button type="button" class="link" data-key="skip" @click=${() => walk(way.slice(0, -3))}>Take the next ${way.length - 3} steps for me</button>`);

function replayed() {
  const result = ofRun(state.replayed);
  return html`${result ? html`<div class="verdict good"><p>${line(result.text, false)}</p></div>`
    : html`<p class="verdict">This run has other settings than the task. Start over to do the task.</p>`}
    <div class="row">${onward()}${links(result?.links)}</div>`;
}
