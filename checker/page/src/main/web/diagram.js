/**
 * A space-time diagram: time runs down, and a message is an arrow in its sender's colour, from where it was sent to where
 * it arrived. A message in flight is a short dashed line. The lanes share the width that the panel has.
 * @import {Letter, Look, Scene} from 'tern/types.js'
 */
import { html, nothing, svg } from 'lit-html';
import { colour } from 'tern/prose.js';
import { call } from 'tern/value.js';

const ROW = 40;
/** The number of steps in a block. Of a long run, the diagram shows the block of the current step and its two neighbours. */
const BLOCK = 50;
/** The number of characters of a name that fit above a lane, and the most that are written upwards. */
const SHORT = 3;
const LONG = 20;

/**
 * @param {Look} seen
 * @param {number} at the step shown
 * @param {(at: number) => void} go
 * @param {number} [failing] the number of the step at which a trace fails
 */
export function diagram(seen, at, go, failing) {
  const skipped = Math.max(0, Math.floor(at / BLOCK) - 1) * BLOCK;
  const scenes = seen.scenes.slice(skipped, skipped + 3 * BLOCK);
  const left = seen.scenes.length - skipped - scenes.length;
  const acting = new Set(scenes.flatMap(s => [s.at, s.arrival?.from]));
  const nodes = seen.nodes.filter(it => acting.has(it.name) || (!it.neutral && seen.nodes.length <= 6)).map(it => it.name);
  const x = (/** @type {string} */ name, offset = 0) => `${((nodes.indexOf(name) + 0.5 + offset) * 100) / nodes.length}%`;
  const y = (/** @type {number} */ n) => Math.max(0, (n - skipped - 0.5) * ROW);
  const bottom = scenes.length * ROW + 8;
  const tense = (/** @type {number} */ n) => (n > at ? 'later' : n === at ? 'now' : '');
  const placed = scenes.filter(s => nodes.includes(s.at));
  const flying = at === seen.scenes.length ? seen.letters.filter(it => !it.delivered) : [];
  const point = (/** @type {[string, number]} */ [name, n]) => ({ x: x(name), y: y(n) });
  const arrow = (/** @type {Scene} */ scene) => {
    const { n, arrival } = scene;
    if (!arrival || !nodes.includes(arrival.from)) return nothing;
    const points = route(nodes, seen.scenes, [arrival.from, Math.max(arrival.sentIn, skipped)], [scene.at, n]).map(point);
    return points.slice(1).map((to, i) => svg`<line class="mail ${arrival.fate ? 'open' : ''} ${colour(arrival.from)} ${tense(n)}" x1=${points[i].x} y1=${points[i].y} x2=${to.x} y2=${to.y}
      marker-end=${arrival.fate || i < points.length - 2 ? nothing : `url(#arrow-${colour(arrival.from)})`} />`);
  };
  const stub = (/** @type {Letter} */ { from, to, sentIn }) => (nodes.includes(from) && nodes.includes(to) && sentIn > skipped
    ? svg`<line class="mail open ${colour(from)}" x1=${x(from)} y1=${y(sentIn)} x2=${x(from, Math.sign(nodes.indexOf(to) - nodes.indexOf(from)) / 2)} y2=${y(sentIn + 0.4)} />` : nothing);
  const dot = (/** @type {Scene} */ s) => (s.fate === 'DIED' || s.fate === 'HALTED' || s.throws ? svg`<text class="end" x=${x(s.at)} y=${y(s.n) + 6}>✕</text>`
    : s.arrival?.fate ? svg`<text x=${x(s.at)} y=${y(s.n) + 4}>${s.arrival.fate === 'lost' ? '✕' : '+'}</text>`
    : svg`<circle class="${colour(s.at)} ${tense(s.n)} ${s.ignored ? 'ignored' : ''}" cx=${x(s.at)} cy=${y(s.n)} r="6" />`);
  const jump = (/** @type {number} */ to, /** @type {string} */ text) => html`<button type="button" class="act" data-key=${text} @click=${() => go(to)}>${text}</button>`;
  return html`<div class="run" .style=${`--lanes: ${nodes.length}`}><div class="lanes" aria-hidden="true"><div>${nodes.map(heading)}</div></div>
    ${skipped ? jump(skipped, 'Earlier steps') : nothing}<div class="chart">
    <svg height=${bottom} aria-hidden="true">
      <defs>${[...new Set(nodes.map(colour))].map(it => svg`<marker id="arrow-${it}" class=${it} viewBox="0 0 8 8" refX="13" refY="4" markerUnits="userSpaceOnUse" markerWidth="9" markerHeight="9" orient="auto"><path d="M0 0L8 4L0 8z" /></marker>`)}</defs>
      ${nodes.map(name => svg`<line class="lane" x1=${x(name)} x2=${x(name)} y2=${bottom} />`)}${flying.map(stub)}${placed.map(arrow)}${placed.map(dot)}
    </svg>
    <ol>${scenes.map(s => html`<li><button type="button" data-key="h${s.n}" class="row-step ${tense(s.n)} ${s.n === failing ? 'fails' : ''}" aria-current=${s.n === at ? 'step' : nothing}
      title=${s.label === s.title ? s.title : `${s.label}\n${s.title}`} @click=${() => go(s.n)}>
      <span class="n">${s.n}</span><span class="unseen">${s.at}: </span><span class="label">${s.n === failing ? html`<b class="failing">fails</b> ` : nothing}${s.ignored ? html`<i>ignores</i> ` : nothing}${call(s.label)}${s.chosen ? ` ${s.chosen}` : nothing}<span class="paper"> ${s.reason}</span></span>
      ${s.arrival ? html`<span class="unseen">, sent by ${s.arrival.from} ${s.arrival.sentIn ? `in step ${s.arrival.sentIn}` : 'at the start'}</span>` : nothing}</button></li>`)}</ol>
  </div>${left ? jump(skipped + scenes.length + 1, 'Later steps') : nothing}</div>`;
}

/**
 * Returns the points of an arrow, each a node and a row. The arrow is straight, except that it passes below a dot in its way.
 * @param {string[]} nodes @param {Scene[]} scenes @param {[string, number]} start @param {[string, number]} end
 */
function route(nodes, scenes, start, end) {
  const [from, to] = [nodes.indexOf(start[0]), nodes.indexOf(end[0])];
  const points = [start];
  for (let by = Math.sign(to - from), lane = from + by; lane !== to; lane += by) {
    const row = start[1] + ((end[1] - start[1]) * (lane - from)) / (to - from);
    const near = Math.round(row);
    if (scenes[near - 1]?.at === nodes[lane] && Math.abs(row - near) < 0.4) points.push([nodes[lane], near + 0.5]);
  }
  return [...points, end];
}

/** Renders the name of a lane. @param {string} name */
const heading = name => html`<span class=${colour(name)} title=${name}><b class=${name.length > SHORT ? 'long' : ''}>${name.length > LONG ? `${name.slice(0, LONG / 2)}…${name.slice(-LONG / 2)}` : name}</b></span>`;
