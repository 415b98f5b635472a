/**
 * Looks up the current exercise, which is a part of a lesson, a finding, or the goal of a link.
 * @import {Exercise, Lesson, Part, Place, Prose, Setting} from 'tern/types.js'
 */
import { data } from 'tern/data.js';
import { tight } from 'tern/words.js';

/** @type {Record<Part, string>} */
export const PARTS = { try: 'Try it', predict: 'Predict', break: 'Break it' };

/** @param {Lesson} lesson */
export const partsOf = lesson => /** @type {Part[]} */ (Object.keys(PARTS)).filter(part => lesson.parts[part]);

/** @param {Place} place */
export const lessonOf = place => (place.view === 'lesson' ? data.lessons.find(l => l.id === place.id) : undefined);

/** @param {Place} place */
export const findingOf = place => (place.view === 'finding' ? data.findings.find(f => f.id === place.id) : undefined);

/**
 * @param {Place} place
 * @returns {Exercise | null}
 */
export function exerciseOf(place) {
  const { model, set, repairs, rules, goal, begin, part } = place;
  if (goal) return { model, set, repairs, rules, goal, begin, part: 'try', steps: -1, rule: [], done: [], text: place.task ? [['p', place.task]] : wording(place) };
  const task = lessonOf(place)?.parts[part] ?? findingOf(place)?.task;
  return task ? { ...task, part } : null;
}

/** Returns a lesson's task that has this goal on the same protocol, and is no question. @param {Setting} setting @param {string} goal */
export const taskWith = (setting, goal) => data.lessons.flatMap(it => [it.parts.try, it.parts.break]).find(it => it?.goal === goal && sameRules(it, setting));

/** Puts the goal of a link into words. @param {Place} place @returns {Prose[]} */
function wording(place) {
  const [, property, truth] = /^(\w+) (holds|fails)$/.exec(place.goal) ?? [];
  if (property) return [['p', truth === 'holds' ? 'Reach a state with ' : 'Reach a violation of ', ['code', property], '.']];
  return taskWith(place, place.goal)?.text ?? [['p', 'Reach a state in which ', ['code', place.goal], '.']];
}

/** Whether two settings have the same model, constants, repairs and rules. @param {Setting} a @param {Setting} b */
export const sameRules = (a, b) => a.model === b.model && a.set === b.set && a.repairs === b.repairs && a.rules === b.rules;

/** Whether a run begins with the steps that an exercise has prepared. @param {Exercise} exercise @param {string[]} steps */
export const isPrepared = (exercise, steps) => exercise.begin.every((step, i) => tight(step) === tight(steps[i]));

/** Returns the link to the exercise that follows this place. @param {Place} place @returns {{text: string, href: string} | undefined} */
export function after(place) {
  const { lessons, findings } = data;
  const lesson = lessonOf(place);
  if (!lesson) {
    const finding = findings[findings.findIndex(f => f.id === place.id) + 1];
    return place.goal ? undefined : finding ? { text: 'Next exercise', href: `#finding=${finding.id}` } : { text: 'Free play', href: '#lesson=free' };
  }
  const part = partsOf(lesson)[partsOf(lesson).indexOf(place.part) + 1];
  if (part) return { text: `Next: ${PARTS[part].toLowerCase()}`, href: linkTo(lesson, part) };
  const next = lessons[lessons.indexOf(lesson) + 1];
  if (next) return { text: `Next: lesson ${next.label}`, href: linkTo(next) };
  return findings.length ? { text: 'Next: the exercises', href: `#finding=${findings[0].id}` } : { text: 'All lessons', href: '#' };
}

/** @param {Lesson} lesson @param {Part} [part] */
export const linkTo = (lesson, part) => `#lesson=${encodeURIComponent(lesson.id)}${part ? `&part=${part}` : ''}`;
