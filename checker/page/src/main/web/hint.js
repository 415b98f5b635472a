/** Hints: finds the next step on a shortest path to the goal, when the reader asks for it. */
import { exerciseOf, isPrepared, sameRules } from 'tern/exercise.js';
import { state } from 'tern/state.js';
import { distance } from 'tern/tutor.js';
import { tight } from 'tern/words.js';

/** Returns the current exercise, or null if it is a prediction, or if the steps so far are no attempt at it. */
export function task() {
  const exercise = exerciseOf(state.place);
  return exercise && exercise.part !== 'predict' && sameRules(exercise, state.place) && isPrepared(exercise, soFar()) ? exercise : null;
}

/** Returns the steps up to the state shown. */
export const soFar = () => state.place.steps.slice(0, state.place.at);

/** Returns the distance from the state shown to the goal, if it is known. */
export function toGo() {
  const exercise = task();
  return exercise ? distance(exercise, soFar()) : undefined;
}

/** Returns the title of the hinted step without spaces, if a hint was requested and is known. */
export function hintFor() {
  const far = state.hint ? toGo() : undefined;
  return far && 'way' in far ? tight(far.way[0]) : undefined;
}
