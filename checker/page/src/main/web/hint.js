/** The next step on a shortest way to the goal, once the reader has asked for it. */
import { exerciseOf, sameRules } from 'tern/exercise.js';
import { state } from 'tern/state.js';
import { distance } from 'tern/tutor.js';
import { tight } from 'tern/words.js';

/** The exercise, as long as the run is under its rules. */
export function task() {
  const exercise = exerciseOf(state.place);
  return exercise && exercise.part !== 'predict' && sameRules(exercise, state.place) ? exercise : null;
}

/** The steps up to the state shown. */
export const soFar = () => state.place.steps.slice(0, state.place.at);

/** How far the goal is from the state shown, if that is known. */
export function toGo() {
  const exercise = task();
  return exercise ? distance(exercise, soFar()) : undefined;
}

/** The title of the step, without blanks. */
export function hintFor() {
  const far = state.hint ? toGo() : undefined;
  return far && 'way' in far ? tight(far.way[0]) : undefined;
}
