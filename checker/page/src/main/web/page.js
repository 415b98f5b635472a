/** Renders the whole page: the lesson on the left, the nodes in the middle, and the history on the right. */
import { html, nothing } from 'lit-html';
import { go } from 'tern/actions.js';
import { controls } from 'tern/controls.js';
import { data } from 'tern/data.js';
import { diagram } from 'tern/diagram.js';
import { linkTo, partsOf } from 'tern/exercise.js';
import { expect } from 'tern/expect.js';
import { free, hasFreePlay } from 'tern/free.js';
import { lesson } from 'tern/lesson.js';
import { moves } from 'tern/moves.js';
import { notice } from 'tern/notice.js';
import { isDone } from 'tern/progress.js';
import { rules } from 'tern/rules.js';
import { isCeph } from 'tern/run.js';
import { stage } from 'tern/stage.js';
import { start } from 'tern/start.js';
import { changed, state } from 'tern/state.js';
import { ending, more, step } from 'tern/step.js';
import { task } from 'tern/task.js';
import { teacher } from 'tern/teacher.js';

const roomy = matchMedia('(min-width: 900px)');
roomy.addEventListener('change', changed);

/** Whether the reader has given the room of the left panel to the history. A trace has no left panel. */
let isWide = false;

export const page = () => html`${header()}<main class=${state.seen ? `play ${state.place.view} ${isWide || state.trace ? 'wide' : ''}` : 'home'}>${notice()}${body()}</main>`;

function header() {
  const { place } = state;
  const isFree = place.view === 'free' && !place.goal;
  return html`<header id="top"><h1><a href="#">Tern <span>${data.title || 'distributed protocols, step by step'}</span></a></h1>
    ${data.lessons.length ? html`<nav aria-label="Lessons">${data.lessons.map((l, i) => {
      const parts = partsOf(l);
      const done = parts.filter(part => isDone(l.id, part)).length;
      return html`<a class="dot ${done === parts.length ? 'all' : ''}" data-key="l${i}" href=${linkTo(l)} title=${l.title} aria-current=${place.view === 'lesson' && l.id === place.id ? 'page' : nothing}><span class="unseen">Lesson </span>${l.label}<span class="unseen">: ${l.title}, ${done} of ${parts.length} done</span></a>`;
    })}<a class="dot text index" href="#">Lessons</a>
      ${hasFreePlay() ? html`<a class="dot text" data-key="free" href="#lesson=free" aria-current=${isFree ? 'page' : nothing}>Free play</a>` : nothing}</nav>` : nothing}
    ${place.view === 'start' ? nothing : teacher()}</header>`;
}

/** Returns the classes that arrange the nodes in rows or in columns. @param {number} nodes */
function arrangement(nodes) {
  if (nodes > (roomy.matches ? 5 : 3)) return 'rows';
  return `columns ${roomy.matches && nodes <= 3 ? 'few' : ''}`;
}

function body() {
  const { place, seen, trace } = state;
  if (!seen) return start();
  const isFree = place.view === 'free' && !place.goal;
  return html`${trace ? nothing : html`<section id="lesson" class="panel ${isFree ? 'settings' : ''}" aria-label=${isFree ? 'Free play' : 'Lesson'}>${isFree ? free() : lesson()}</section>`}
    <section id="stage" class="panel ${arrangement(seen.nodes.length)}" .style=${`--nodes: ${seen.nodes.length}`} aria-label="The protocol" tabindex="-1">
      <div class="talk">${trace ? html`<h2 tabindex="-1">${trace.name}</h2>` : nothing}${task()}${expect(seen)}${ending(seen)}${step(seen)}</div>${stage(seen)}<div class="dock ${state.solvedAt === place.at || state.answer || !seen.offers.length ? '' : 'sticky'}">${moves(seen)}${controls()}</div></section>
    <section id="history" class="panel" aria-label="What has happened"><header><h2>What has happened</h2>
        ${trace ? nothing : html`<button type="button" class="link" data-key="widen" aria-pressed=${isWide} @click=${widen}>${isWide ? 'Narrow' : 'Widen'}</button>`}</header>
      ${seen.scenes.length ? diagram(seen, place.at, go, trace?.failing) : html`<p class="quiet">Each step appears here, in a sequence diagram.</p>`}
      <div class="details">${more(seen)}${isCeph() ? rules(seen) : nothing}</div></section>`;
}

function widen() {
  isWide = !isWide;
  changed();
}
