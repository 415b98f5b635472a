/** Fits large type to the screen: it shrinks the type until the task, the nodes and the possible steps need no scrolling. */
import { classroom } from 'tern/classroom.js';

/** The sizes of large type, in percent. Its layout has smaller letters, so below the least size they would be smaller than in normal type. */
const LARGEST = 137.5;
const SMALLEST = 120;
const STEP = 2.5;

/** The least height of the sequence diagram within the stage, and the space above it, in pixels. */
const MIN_INSET = 110;
const INSET_MARGIN = 8;

const wide = matchMedia('screen and (min-width: 900px)');

let size = LARGEST;

/** Returns to the largest type. As a run grows, the type only shrinks, so that the layout does not jump at each step. */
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
  inset(stage ? stage.querySelector('.moves') : null);
}

/** Moves the sequence diagram into the space below the possible steps, if a few of its rows fit there. @param {Element | null} moves */
function inset(moves) {
  const root = document.documentElement;
  const box = moves?.getBoundingClientRect();
  const top = Math.max(box?.top ?? 0, ...[...moves?.children ?? []].map(it => it.getBoundingClientRect().bottom)) + INSET_MARGIN;
  const fits = box !== undefined && box.bottom - top >= MIN_INSET;
  root.classList.toggle('inset', fits);
  if (!fits) return;
  const place = { top: top + scrollY, left: box.left, width: box.width, height: box.bottom - top };
  for (const [name, pixels] of Object.entries(place)) root.style.setProperty(`--inset-${name}`, `${pixels}px`);
}
