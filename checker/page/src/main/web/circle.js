/**
 * Draws a deadlock as a cycle in which each server waits for the next.
 * @import {Wait} from 'tern/types.js'
 */
import { html, nothing, svg } from 'lit-html';
import { chip } from 'tern/prose.js';

const WIDTH = 160;
const HEIGHT = 120;
const MIDDLE = { x: WIDTH / 2, y: HEIGHT / 2, across: 57, down: 39 };

/** Returns the point on the ellipse at an angle. @param {number} angle */
const at = angle => ({ x: MIDDLE.x + MIDDLE.across * Math.cos(angle), y: MIDDLE.y + MIDDLE.down * Math.sin(angle) });

/** @param {Wait[]} waits */
export function circle(waits) {
  const chain = waits.find(w => w.circle.length > 1)?.circle;
  if (!chain) return nothing;
  const angle = (/** @type {number} */ i) => (i / chain.length) * 2 * Math.PI - Math.PI;
  const next = (/** @type {number} */ i) => chain[(i + 1) % chain.length];
  const arc = (/** @type {number} */ i) => {
    const [from, to] = [at(angle(i) + 0.45), at(angle(i + 1) - 0.5)];
    return `M${from.x} ${from.y}A${MIDDLE.across} ${MIDDLE.down} 0 0 1 ${to.x} ${to.y}`;
  };
  return html`<figure class="circle"><svg viewBox="0 0 ${WIDTH} ${HEIGHT}" width=${WIDTH} height=${HEIGHT} aria-hidden="true">
    <defs><marker id="turn" viewBox="0 0 8 8" refX="4" refY="4" markerWidth="7" markerHeight="7" orient="auto"><path d="M0 0L8 4L0 8z" /></marker></defs>
    ${chain.map((_, i) => svg`<path class="turn" marker-end="url(#turn)" d=${arc(i)} />`)}
    ${chain.map((who, i) => svg`<circle class=${who} cx=${at(angle(i)).x} cy=${at(angle(i)).y} r="14" /><text class="on" x=${at(angle(i)).x} y=${at(angle(i)).y + 4}>${who}</text>`)}
  </svg><figcaption>${chain.map((who, i) => html`${chip(who)} waits for ${chip(next(i))}. `)}None of them can continue.</figcaption></figure>`;
}
