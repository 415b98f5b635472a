/** Renders the whole page: the lesson on the left, the servers in the middle, and the history on the right. */
import { html, nothing } from 'lit-html';
import { go } from 'tern/actions.js';
import { data } from 'tern/data.js';
import { diagram } from 'tern/diagram.js';
import { PARTS } from 'tern/exercise.js';
import { expect } from 'tern/expect.js';
import { free } from 'tern/free.js';
import { lesson } from 'tern/lesson.js';
import { notice } from 'tern/notice.js';
import { plain } from 'tern/plain.js';
import { isDone } from 'tern/progress.js';
import { stage } from 'tern/stage.js';
import { start } from 'tern/start.js';
import { state } from 'tern/state.js';
import { ending, step } from 'tern/step.js';
import { task } from 'tern/task.js';
import { teacher } from 'tern/teacher.js';

export const page = () => html`${header()}<main class=${state.place.view}>${notice()}${body()}</main>`;

function header() {
  const { place } = state;
  return html`<header id="top"><h1><a href="#">Tern <span>how a directory changes hands</span></a></h1>
    <nav aria-label="Lessons">${data.lessons.map((l, i) => {
      const parts = Object.keys(PARTS).filter(part => isDone(l.id, part)).length;
      return html`<a class="dot ${parts === 3 ? 'all' : ''}" data-key="l${i}" href="#lesson=${l.id}" title=${l.title} aria-current=${l.id === place.id ? 'page' : nothing}><span class="unseen">Lesson </span>${i + 1}<span class="unseen">: ${l.title}, ${parts} of 3 done</span></a>`;
    })}<a class="dot free" data-key="free" href="#lesson=free" aria-current=${place.view === 'free' ? 'page' : nothing}>Free play</a></nav>
    ${place.view === 'start' ? nothing : teacher()}</header>`;
}

function body() {
  const { place, seen } = state;
  if (place.view === 'plain') return plain();
  if (place.view === 'start' || !seen) return start();
  return html`<section id="lesson" class="panel" aria-label=${place.view === 'free' ? 'Free play' : 'Lesson'}>${place.view === 'free' ? free() : lesson()}</section>
    <section id="stage" class="panel" aria-label="The servers" tabindex="-1"><div class="talk">${task()}${step(seen)}${expect(seen)}${ending(seen)}</div>${stage(seen)}</section>
    <section id="history" class="panel" aria-label="What has happened"><h2>What has happened</h2>${history()}</section>`;
}

function history() {
  const { place, seen } = state;
  if (!seen) return nothing;
  const acting = new Set(seen.scenes.flatMap(s => [s.at, s.arrival?.from]));
  const nodes = [...seen.ranks.map(r => r.name), ...['monitor', ...seen.clients].filter(n => acting.has(n))];
  const open = place.at === place.steps.length ? seen.letters.filter(l => l.from !== 'monitor') : [];
  return seen.scenes.length ? diagram(nodes, seen.scenes, place.at, open, go) : html`<p class="quiet">Nothing yet.</p>`;
}
