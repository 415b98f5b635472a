/** Fits large type to the screen: it shrinks the type until the task, the nodes and the possible steps need no scrolling. */
import { classroom } from 'tern/classroom.js';

/** The sizes of large type, in percent. */
const LARGEST = 137.5;
const SMALLEST = 100;
const STEP = 2.5;

const wide = matchMedia('screen and (min-width: 900px)');

let size = LARGEST;

/** Returns to the largest type. Within one task the type only shrinks, so that the layout does not jump at each step. */
export function enlarge() {
  size = LARGEST;
}

/** Sets the size of the type, after a redraw. */
export function fit() {
  const root = document.documentElement;
  if (root.classList.contains('large') !== classroom.large) enlarge();
  root.classList.toggle('large', classroom.large);
  root.style.fontSize = classroom.large ? `${size}%` : '';
  const stage = classroom.large && wide.matches && document.getElementById('stage');
  while (stage && stage.scrollHeight > stage.clientHeight && size > SMALLEST) {
    size -= STEP;
    root.style.fontSize = `${size}%`;
  }
}
