/**
 * The live view of `tern run --page`.
 * @typedef {{name: string, state: string, serves: string[], frozen: string[]}} Box
 * @typedef {{ranks: Box[], rate: number, lines: string[], verdict: string[]}} Moment
 */
import { html, nothing, render } from 'lit-html';

const KEPT = 300;
const root = /** @type {HTMLElement} */ (document.getElementById('live'));
/** @type {number[]} */
let rates = [];
/** @type {Moment} */
let now = { ranks: [], rate: 0, lines: [], verdict: [] };

/** @param {Box} rank */
const box = rank => html`<li class="${rank.name} ${rank.state === 'active' ? '' : 'away'}"><b class="who">${rank.name}</b> ${rank.state}
  <ul>${rank.serves.map(dir => html`<li>${dir}</li>`)}${rank.frozen.map(dir => html`<li class="iced">${dir} frozen</li>`)}</ul></li>`;

function view() {
  const most = Math.max(1, ...rates);
  return html`<h1>Tern’s servers, live</h1><p>Each box is one of Tern’s server processes on this machine, with the directories that it owns.</p>
    <ul class="boxes">${now.ranks.map(box)}</ul>
    <h2>${now.rate.toLocaleString('en')} writes per second <small>peak: ${most.toLocaleString('en')}</small></h2>
    <svg viewBox="0 0 ${KEPT} 104" preserveAspectRatio="none" role="img" aria-label="Writes per second over time"><polyline points=${rates.map((rate, i) => `${i},${102 - 100 * rate / most}`).join(' ')}></polyline></svg>
    <div role="status">${now.verdict.length ? html`<h2>Verdict</h2><pre class="output">${now.verdict.join('\n')}</pre>` : nothing}</div>
    <h2>Events, newest first</h2><pre class="output">${[...now.lines].reverse().join('\n')}</pre>`;
}

async function follow() {
  try {
    now = await (await fetch('live.json')).json();
    rates = [...rates, now.rate].slice(-KEPT);
  } catch {
    now.verdict = ['The run does not respond. Check its terminal, or start a new run with “checker/tern run --page”.'];
  }
  render(view(), root);
  if (!now.verdict.length) setTimeout(follow, 100);
}

follow();
