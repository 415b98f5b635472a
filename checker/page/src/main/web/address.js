/**
 * Converts a `Place` to and from the URL fragment, which determines everything that the page shows:
 * `#lesson=crash&part=break&model=cancel&repairs=all+-X&rules=order&steps=ExportDir(r0,/a,r1);...&at=3`.
 * @import {Lesson, Part, Place} from 'tern/types.js'
 */
import { tight } from 'tern/words.js';

/** @type {Place} */
export const START = { view: 'start', id: '', part: 'try', model: '', set: '', repairs: '', rules: '', steps: [], at: 0, loop: -1, expect: '', goal: '', task: '', begin: [] };

/** @type {Map<string, Part>} The parts of a lesson by their names in addresses. Old addresses use `ask` for `predict`. */
const PARTS = new Map([['ask', 'predict'], ['predict', 'predict'], ['break', 'break']]);

/** Percent-encodes a text, but keeps `/`, `,` and `=` readable. @param {string} text */
const coded = text => encodeURIComponent(text).replace(/%(2F|2C|3D)/g, decodeURIComponent).replace(/%20/g, '+');

/** @param {string[]} steps */
const list = steps => steps.map(tight).map(coded).join(';');

/** @param {Place} place */
export function write(place) {
  if (place.view === 'start') return '#';
  if (place.view === 'trace') return `#trace=${place.id || 'plain'}&at=${place.at}`;
  const words = {
    [place.view === 'finding' ? 'finding' : 'lesson']: place.view === 'free' ? 'free' : place.id,
    part: place.view === 'lesson' ? place.part : '',
    model: coded(place.model),
    set: place.set.split('\n').map(coded).join(';'),
    repairs: coded(place.repairs),
    rules: coded(place.rules),
    goal: coded(place.goal),
    task: coded(place.task),
    begin: place.goal && list(place.begin) !== list(place.steps) ? list(place.begin) || ';' : '',
    steps: list(place.steps),
    loop: place.loop < 0 ? '' : place.loop,
    expect: coded(tight(place.expect)),
    at: place.steps.length ? place.at : '',
  };
  return '#' + Object.entries(words).filter(([, value]) => value !== '').map(pair => pair.join('=')).join('&');
}

/**
 * @param {string} hash
 * @param {Lesson[]} lessons the lessons, for addresses that give a lesson's number or letter
 * @returns {Place}
 */
export function read(hash, lessons) {
  const words = new Map(hash.replace(/^#/, '').split('&').map(pair => {
    const equals = pair.indexOf('=');
    return [pair.slice(0, equals), pair.slice(equals + 1)];
  }));
  const word = (/** @type {string} */ name) => plain(words.get(name) ?? '');
  const steps = (/** @type {string} */ name) => word(name).split(';').filter(Boolean).map(closed);
  const count = (/** @type {string} */ name, /** @type {number} */ otherwise) => (/^\d+$/.test(word(name)) ? Math.min(Number(word(name)), words.has('trace') ? Infinity : place.steps.length) : otherwise);
  const place = { ...START, part: PARTS.get(word('part')) ?? 'try', model: word('model') };
  const lesson = word('lesson');
  if (words.has('trace')) Object.assign(place, { view: 'trace', id: word('trace').replace(/^plain$/, '') });
  else if (words.has('finding')) Object.assign(place, { view: 'finding', id: word('finding'), part: 'break' });
  else if (lesson === 'free' || (!lesson && place.model)) place.view = 'free';
  else if (lesson) Object.assign(place, { view: 'lesson', id: idOf(lesson, lessons) });
  const repairs = word('repairs').split(' ');
  place.repairs = repairs.filter(r => r !== 'unordered').join(' ');
  place.rules = repairs.includes('unordered') ? 'order' : word('rules');
  place.steps = steps('steps');
  if (place.view === 'free' && word('goal')) Object.assign(place, { goal: word('goal'), task: word('task'), begin: steps(words.has('begin') ? 'begin' : 'steps') });
  place.set = (words.get('set') ?? '').split(';').map(plain).join('\n');
  place.at = count('at', place.steps.length);
  place.loop = count('loop', -1);
  place.expect = word('expect') && closed(word('expect'));
  return place;
}

/** Returns the id of the lesson that has a name as its id, or else as its number or letter. @param {string} name @param {Lesson[]} lessons */
function idOf(name, lessons) {
  const hasLabel = (/** @type {Lesson} */ { label }) => Number(label) === Number(name) || label === name.toUpperCase();
  return (lessons.find(it => it.id === name) ?? lessons.find(hasLabel))?.id ?? name;
}

/** Restores a step's closing bracket, which mail programs cut off the end of a link. @param {string} step */
const closed = step => (step.includes('(') && !step.includes(')') ? step + ')' : step);

/** @param {string} text */
function plain(text) {
  try {
    return decodeURIComponent(text.replace(/\+/g, ' ')).trim();
  } catch {
    return text;
  }
}
