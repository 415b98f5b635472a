/**
 * A space-time diagram: time runs down, a message is an arrow from where it was sent to where it arrived.
 * @import {Letter, Scene} from 'tern/types.js'
 */
import { html, nothing, svg } from 'lit-html';

const ROW = 40;
const LANE = 36;
const LEFT = 18;
const HEAD = 30;
const LETTER = 8;

/**
 * @param {string[]} nodes
 * @param {Scene[]} scenes
 * @param {number} at the step shown
 * @param {Letter[]} open the messages still in flight at the end
 * @param {(at: number) => void} go
 * @param {boolean} [whole] whether to write long names in full, on two alternating lines
 */
export function diagram(nodes, scenes, at, open, go, whole = false) {
  const half = whole ? Math.max(...nodes.map(name => name.length)) * LETTER / 2 : 0;
  const [left, gap] = [Math.max(LEFT, half), Math.max(LANE, half + 4)];
  const heading = (/** @type {number} */ i) => (2 * half <= LANE ? 15 : i % 2 ? 21 : 10);
  const lane = (/** @type {string} */ name) => nodes.indexOf(name);
  const x = (/** @type {number} */ i) => left + i * gap;
  const y = (/** @type {number} */ n) => (n ? HEAD + (n - 0.5) * ROW : HEAD - 4);
  const bottom = HEAD + scenes.length * ROW + (open.length ? ROW * 0.7 : 8);
  const width = left * 2 + Math.max(0, nodes.length - 1) * gap;
  const later = (/** @type {number} */ n) => (n > at ? ' later' : '');
  const between = (/** @type {string} */ a, /** @type {string} */ b) => lane(a) >= 0 && lane(b) >= 0;
  const path = (/** @type {string} */ from, /** @type {string} */ to, /** @type {number} */ sent, /** @type {number} */ end) => {
    const bends = route(lane(from), lane(to), sent, end).map(([i, row]) => `${x(i)} ${HEAD + row * ROW}`);
    return `M${[`${x(lane(from))} ${y(sent)}`, ...bends, `${x(lane(to))} ${y(end)}`].join('L')}`;
  };
  const arrived = scenes.flatMap(s => (s.arrival && between(s.arrival.from, s.at) ? [{ n: s.n, fate: s.arrival.fate, d: path(s.arrival.from, s.at, s.arrival.sentIn, s.n) }] : []));
  const flying = open.flatMap(l => {
    if (!between(l.from, l.to)) return [];
    const [x1, y1, x2] = [x(lane(l.from)), y(l.sentIn), x(lane(l.to))];
    return [`M${x1} ${y1}L${x1 + (x2 - x1) * 0.7} ${y1 + (bottom - y1) * 0.85}`];
  });
  return html`<div class="chart">
    <svg width=${width} height=${bottom} viewBox="0 0 ${width} ${bottom}" aria-hidden="true">
      <defs><marker id="arrow" viewBox="0 0 8 8" refX="12" refY="4" markerWidth="7" markerHeight="7" orient="auto"><path d="M0 0L8 4L0 8z" /></marker></defs>
      ${nodes.map((name, i) => svg`<line class="lane" x1=${x(i)} x2=${x(i)} y1=${HEAD - 6} y2=${bottom} /><text x=${x(i)} y=${heading(i)} class=${colour(name, i)}>${whole ? name : short(name)}<title>${name}</title></text>`)}
      ${arrived.filter(({ d }) => d.split('L').length > 2).map(({ d }) => svg`<path class="halo" d=${d} />`)}
      ${arrived.map(({ n, fate, d }) => svg`<path class=${(fate ? 'mail open' : 'mail') + later(n)} d=${d} marker-end=${fate ? nothing : 'url(#arrow)'} />`)}
      ${flying.map(d => svg`<path class="mail open" d=${d} />`)}
      ${scenes.map(s => (lane(s.at) < 0 ? nothing : s.fate === 'DIED' || s.fate === 'HALTED'
        ? svg`<text class="end" x=${x(lane(s.at))} y=${y(s.n) + 6}>✕</text>`
        : s.arrival?.fate ? svg`<text x=${x(lane(s.at))} y=${y(s.n) + 4}>${s.arrival.fate === 'lost' ? '✕' : '+'}</text>`
        : svg`<circle class=${colour(s.at, lane(s.at)) + later(s.n)} cx=${x(lane(s.at))} cy=${y(s.n)} r="5.5" />`))}
    </svg>
    <ol>${scenes.map(s => html`<li><button type="button" data-key="h${s.n}" class=${'row-step' + later(s.n)} aria-current=${s.n === at ? 'step' : nothing}
      title=${s.title} @click=${() => go(s.n)}>
      <span class="n">${s.n}</span><span class="unseen">${s.at}: </span><span class="label">${s.label}<span class="paper"> ${s.reason}</span></span>
      ${s.arrival ? html`<span class="unseen">, sent by ${s.arrival.from} ${s.arrival.sentIn ? `in step ${s.arrival.sentIn}` : 'at the start'}</span>` : nothing}</button></li>`)}</ol>
  </div>`;
}

/** @param {string} name @param {number} i */
const colour = (name, i) => (/^r\d$/.test(name) ? name : name === 'monitor' || /^c\d/.test(name) ? 'plain' : `r${i % 4}`);

/** @param {string} name */
const short = name => (name.length > 4 ? name.slice(0, 3) : name);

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
