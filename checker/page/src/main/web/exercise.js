/**
 * Looks up the current exercise, which is a part of a lesson or a finding.
 * @import {Exercise, Part, Place, Setting} from 'tern/types.js'
 */
import { data } from 'tern/data.js';

/** @type {Record<Part, string>} */
export const PARTS = { try: 'Try it', predict: 'Predict', break: 'Break it' };

/** @param {Place} place */
export const lessonOf = place => (place.view === 'lesson' ? data.lessons.find(l => l.id === place.id) : undefined);

/** @param {Place} place */
export const findingOf = place => (place.view === 'finding' ? data.findings.find(f => f.id === place.id) : undefined);

/**
 * @param {Place} place
 * @returns {Exercise | null}
 */
export function exerciseOf(place) {
  const task = lessonOf(place)?.parts[place.part] ?? findingOf(place)?.task;
  return task ? { ...task, part: place.part } : null;
}

/** Whether two settings have the same model, constants, repairs and rules. @param {Setting} a @param {Setting} b */
export const sameRules = (a, b) => a.model === b.model && a.set === b.set && a.repairs === b.repairs && a.rules === b.rules;

/** Returns the link to the exercise that follows this place. @param {Place} place @returns {{text: string, href: string}} */
export function after(place) {
  const { lessons, findings } = data;
  if (place.view === 'lesson' && place.part !== 'break') {
    const part = place.part === 'try' ? 'predict' : 'break';
    return { text: `Next: ${PARTS[part].toLowerCase()}`, href: `#lesson=${place.id}&part=${part}` };
  }
  const lesson = lessons.findIndex(l => l.id === place.id) + 1;
  if (place.view === 'lesson' && lesson < lessons.length) {
    return { text: `Next: lesson ${lesson + 1}`, href: `#lesson=${lessons[lesson].id}` };
  }
  const finding = findings[place.view === 'finding' ? findings.findIndex(f => f.id === place.id) + 1 : 0];
  return finding
    ? { text: place.view === 'finding' ? 'Next finding' : 'Findings to reproduce', href: `#finding=${finding.id}` }
    : { text: 'Free play', href: '#lesson=free' };
}
