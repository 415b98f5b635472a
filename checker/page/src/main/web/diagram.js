/**
 * A space-time diagram: time runs down, a message is an arrow from where it was sent to where it arrived.
 * @import {Look} from 'tern/types.js'
 */
import { html, nothing, svg } from 'lit-html';
import { call, colour } from 'tern/prose.js';

const ROW = 40;
const LANE = 28;
const LEFT = 12;
/** The number of steps in a block. Of a long run, the diagram shows the block of the current step and its two neighbours. */
const BLOCK = 50;
/** The number of characters of a name that fit above a lane, and the most that are written upwards. */
const SHORT = 3;
const LONG = 20;

/**
 * @param {Look} seen
 * @param {number} at the step shown
 * @param {(at: number) => void} go
 */
export function diagram(seen, at, go) {
  const skipped = Math.max(0, Math.floor(at / BLOCK) - 1) * BLOCK;
  const scenes = seen.scenes.slice(skipped, skipped + 3 * BLOCK);
  const left = seen.scenes.length - skipped - scenes.length;
  const acting = new Set(scenes.flatMap(s => [s.at, s.arrival?.from]));
  const nodes = seen.nodes.filter(it => acting.has(it.name) || (!it.neutral && seen.nodes.length <= 6)).map(it => it.name);
  const open = at === seen.scenes.length ? seen.letters.filter(l => l.from !== 'monitor' && !l.delivered) : [];
  const lane = (/** @type {string} */ name) => nodes.indexOf(name);
  const x = (/** @type {number} */ i) => LEFT + i * LANE;
  const y = (/** @type {number} */ n) => Math.max(0, (n - skipped - 0.5) * ROW);
  const bottom = scenes.length * ROW + (open.length ? ROW * 0.7 : 8);
  const width = nodes.length ? x(nodes.length - 1) + LEFT : 0;
  const later = (/** @type {number} */ n) => (n > at ? ' later' : '');
  const between = (/** @type {string} */ a, /** @type {string} */ b) => lane(a) >= 0 && lane(b) >= 0;
  const path = (/** @type {string} */ from, /** @type {string} */ to, /** @type {number} */ sent, /** @type {number} */ end) => {
    const bends = route(lane(from), lane(to), Math.max(sent, skipped), end).map(([i, row]) => `${x(i)} ${(row - skipped) * ROW}`);
    return `M${[`${x(lane(from))} ${y(sent)}`, ...bends, `${x(lane(to))} ${y(end)}`].join('L')}`;
  };
  const arrived = scenes.flatMap(s => (s.arrival && between(s.arrival.from, s.at) ? [{ n: s.n, fate: s.arrival.fate, d: path(s.arrival.from, s.at, s.arrival.sentIn, s.n) }] : []));
  const flying = open.flatMap(l => {
    if (!between(l.from, l.to)) return [];
    const [x1, y1, x2] = [x(lane(l.from)), y(l.sentIn), x(lane(l.to))];
    return [`M${x1} ${y1}L${x1 + (x2 - x1) * 0.7} ${y1 + (bottom - y1) * 0.85}`];
  });
  const jump = (/** @type {number} */ to, /** @type {string} */ text) => html`<button type="button" class="act" data-key=${text} @click=${() => go(to)}>${text}</button>`;
  return html`<div class="run"><div class="lanes" aria-hidden="true">${nodes.map(name => html`<b class="${colour(name)} ${name.length > SHORT ? 'long' : ''}" title=${name}>${name.length > LONG ? `${name.slice(0, LONG / 2)}…${name.slice(-LONG / 2)}` : name}</b>`)}</div>
    ${skipped ? jump(skipped, 'Earlier steps') : nothing}<div class="chart">
    <svg width=${width} height=${bottom} aria-hidden="true">
      <defs><marker id="arrow" viewBox="0 0 8 8" refX="12" refY="4" markerWidth="7" markerHeight="7" orient="auto"><path d="M0 0L8 4L0 8z" /></marker></defs>
      ${nodes.map((_, i) => svg`<line class="lane" x1=${x(i)} x2=${x(i)} y2=${bottom} />`)}
      ${arrived.filter(({ d }) => d.split('L').length > 2).map(({ d }) => svg`<path class="halo" d=${d} />`)}
      ${arrived.map(({ n, fate, d }) => svg`<path class=${(fate ? 'mail open' : 'mail') + later(n)} d=${d} marker-end=${fate ? nothing : 'url(#arrow)'} />`)}
      ${flying.map(d => svg`<path class="mail open" d=${d} />`)}
      ${scenes.map(s => (lane(s.at) < 0 ? nothing : s.fate === 'DIED' || s.fate === 'HALTED'
        ? svg`<text class="end" x=${x(lane(s.at))} y=${y(s.n) + 6}>✕</text>`
        : s.arrival?.fate ? svg`<text x=${x(lane(s.at))} y=${y(s.n) + 4}>${s.arrival.fate === 'lost' ? '✕' : '+'}</text>`
        : svg`<circle class=${colour(s.at) + later(s.n)} cx=${x(lane(s.at))} cy=${y(s.n)} r="5.5" />`))}
    </svg>
    <ol>${scenes.map(s => html`<li><button type="button" data-key="h${s.n}" class=${'row-step' + later(s.n)} aria-current=${s.n === at ? 'step' : nothing}
      title=${s.title} @click=${() => go(s.n)}>
      <span class="n">${s.n}</span><span class="unseen">${s.at}: </span><span class="label">${call(s.label)}<span class="paper"> ${s.reason}</span></span>
      ${s.arrival ? html`<span class="unseen">, sent by ${s.arrival.from} ${s.arrival.sentIn ? `in step ${s.arrival.sentIn}` : 'at the start'}</span>` : nothing}</button></li>`)}</ol>
  </div>${left ? jump(skipped + scenes.length + 1, 'Later steps') : nothing}</div>`;
}

/**
 * Returns the bends of an arrow. The arrow crosses each intermediate lane between two rows, so that it avoids that lane's dots.
 * @param {number} from @param {number} to lanes
 * @param {number} sent @param {number} end rows
 * @returns {[number, number][]} for each bend, its lane and the row above it
 */
export function route(from, to, sent, end) {
  /** @type {[number, number][]} */
  const bends = [];
  const by = Math.sign(to - from);
  for (let lane = from + by; by && lane !== to; lane += by) {
    const row = sent + ((end - sent) * (lane - from)) / (to - from);
    bends.push([lane, Math.min(end - 1, Math.max(sent, Math.round(row - 0.5)))]);
  }
  return bends;
}
