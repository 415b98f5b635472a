/**
 * The start screen: an introduction, and links to the lessons, the exercises, free play and the trace viewer.
 * @import {Lesson} from 'tern/types.js'
 */
import { html, nothing, svg } from 'lit-html';
import { data } from 'tern/data.js';
import { linkTo, partsOf } from 'tern/exercise.js';
import { hasFreePlay } from 'tern/free.js';
import { isDone } from 'tern/progress.js';
import { opener } from 'tern/trace.js';
import { LEVELS } from 'tern/words.js';

/** @param {Lesson} lesson */
const done = lesson => partsOf(lesson).filter(part => isDone(lesson.id, part)).length;

export function start() {
  const { title, lessons, findings, models } = data;
  const open = lessons.find(l => done(l) < partsOf(l).length);
  const isTextbook = (/** @type {Lesson} */ l) => Number.isNaN(Number(l.label));
  return html`<div class="start"><section class="hero"><div>
      <h2 tabindex="-1">${title || 'Learn distributed protocols by breaking them'}</h2>
      <p>You decide what happens next: which node acts, which message arrives, and what fails. A search through every order of events checks your predictions, and gives hints.</p>
      ${title ? nothing : html`<p>The course leads from textbook protocols to a model of Ceph, a distributed file system, and ends with a crash that real Ceph has, too.</p>`}
      ${open ? html`<p class="row"><a class="go big" data-key="begin" href=${linkTo(open, partsOf(open).find(part => !isDone(open.id, part)))}>${lessons.some(done) ? 'Continue' : 'Start'}: ${open.title}</a></p>`
        : findings.length ? html`<p class="row"><a class="go big" href="#finding=${(findings.find(it => !isDone(it.id, 'break')) ?? findings[0]).id}">Continue: the exercises</a></p>` : nothing}</div>
      ${title ? nothing : crossing()}</section>
    ${list('From the textbook', lessons.filter(isTextbook))}
    ${list(title ? 'The lessons' : 'A real system: how Ceph’s servers hand over a directory', lessons.filter(l => !isTextbook(l)))}
    ${findings.length ? exercises() : nothing}
    <section class="ways">${hasFreePlay() ? html`<div><h3>Free play</h3><p>Take any steps you like, and ask for the shortest path to a violation.</p><a class="act" href="#lesson=free">Play freely</a></div>` : nothing}
      ${models.length ? html`<div><h3>Open a trace</h3><p>Step through a counterexample, from Tern or from another model checker.</p>${opener()}</div>` : nothing}</section></div>`;
}

/** @param {string} heading @param {Lesson[]} lessons */
const list = (heading, lessons) => (lessons.length ? html`<section aria-label=${heading}><h3>${heading}</h3><ol class="lessons">${lessons.map(l => html`<li><a href=${linkTo(l)}>
  <span class="dot ${done(l) === partsOf(l).length ? 'all' : ''}">${l.label}</span><span>${l.title}<small>${[l.concept?.name, done(l) ? `${done(l)} of ${partsOf(l).length} done` : ''].filter(Boolean).join(' · ')}</small></span></a></li>`)}</ol></section>` : nothing);

const exercises = () => html`<section aria-label="Exercises"><h3>Exercises: reproduce a finding</h3>
  <p class="quiet">Each exercise starts a few steps before a defect in Tern’s model of Ceph, and says on which releases of real Ceph it has been reproduced. In Ceph’s terms, a server is a rank, a handover is an export, and to crash is to abort.</p>
  <div class="groups">${[...new Set(data.findings.map(f => f.group))].map(group => {
    const all = data.findings.filter(f => f.group === group);
    return html`<details><summary>${group} <small>${all.filter(f => isDone(f.id, 'break')).length} of ${all.length} done</small></summary>
      <ol>${all.map(f => html`<li><a href="#finding=${f.id}">${f.title}<small>${isDone(f.id, 'break') ? '✓ done' : LEVELS[f.level - 1]}</small></a></li>`)}</ol></details>`;
  })}</div></section>`;

/** Draws the start screen's picture: two messages cross, and a server crashes. */
const crossing = () => html`<svg class="crossing" viewBox="0 0 260 210" role="img" aria-label="Two servers. Their messages cross, and one server crashes.">
  <defs><marker id="tip" viewBox="0 0 8 8" refX="8" refY="4" markerWidth="7" markerHeight="7" orient="auto"><path d="M0 0L8 4L0 8z" /></marker></defs>
  ${svg`<line class="lane" x1="40" x2="40" y1="30" y2="200" /><line class="lane" x1="220" x2="220" y1="30" y2="200" />
  <text class="r0" x="40" y="18">r0</text><text class="r1" x="220" y="18">r1</text>
  <path class="mail" marker-end="url(#tip)" d="M40 50L212 96" /><path class="mail" marker-end="url(#tip)" d="M40 100L211 166" /><path class="mail" marker-end="url(#tip)" d="M220 100L48 160" />
  <circle class="r0" cx="40" cy="50" r="6" /><circle class="r0" cx="40" cy="100" r="6" /><circle class="r1" cx="220" cy="98" r="6" /><text class="end" x="220" y="176">✕</text>
  <text class="said" x="130" y="58">Will you take it?</text><text class="said" x="104" y="106">Never mind</text><text class="said" x="186" y="130">No</text>`}</svg>`;
