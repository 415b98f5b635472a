/** The start screen: an introduction, and links to the lessons, the exercises, free play and the trace viewer. */
import { html, nothing, svg } from 'lit-html';
import { data } from 'tern/data.js';
import { PARTS } from 'tern/exercise.js';
import { isDone } from 'tern/progress.js';
import { opener } from 'tern/trace.js';

const parts = Object.keys(PARTS);

export function start() {
  const open = data.lessons.find(l => !parts.every(part => isDone(l.id, part)));
  const begun = data.lessons.some(l => parts.some(part => isDone(l.id, part)));
  return html`<div class="start"><section class="hero"><div>
      <h2 tabindex="-1">This is a model of Ceph, a distributed file system. You are about to crash the model.</h2>
      <p>Ceph keeps files on many servers. To share the work, one server hands a directory over to another, while clients keep using it. The servers talk to each other about it, and their messages can cross, come late, or meet a server that has just failed.</p>
      <p>Here you decide what happens next. Find out why the rules are as they are, and what goes wrong without them.</p>
      ${open ? html`<p class="row"><a class="go big" data-key="begin" href="#lesson=${open.id}">${begun ? 'Continue' : 'Start'}: ${open.title}</a></p>`
        : html`<p class="row"><a class="go big" href="#finding=${data.findings[0].id}">Continue: findings to reproduce</a></p>`}</div>
      ${crossing()}</section>
    <section aria-label="Lessons"><h3>The lessons</h3><ol class="lessons">${data.lessons.map((l, i) => html`<li><a href="#lesson=${l.id}"><span class="n">${i + 1}</span> ${l.title}
      ${parts.some(part => isDone(l.id, part)) ? html`<small>${parts.filter(part => isDone(l.id, part)).length} of ${parts.length} done</small>` : nothing}</a></li>`)}</ol></section>
    <section class="ways"><div><h3>Findings to reproduce</h3><p>The model of Ceph 14.2.9 has 69 findings and ${data.findings.length} repairs, and each repair has one exercise. Most of the findings have been reproduced on real Ceph, and each exercise says on which releases. The exercises use Ceph’s terms: a server is a rank, a directory is a tree, a handover is an export, and to crash is to abort.</p>
        <details><summary>Show them</summary><ul>${data.findings.map(f => html`<li><a href="#finding=${f.id}">${f.title}</a>${isDone(f.id, 'break') ? ' ✓' : ''}</li>`)}</ul></details></div>
      <div><h3>Free play</h3><p>Choose any model, switch off any rule, and search for the shortest path to a crash.</p><a class="act" href="#lesson=free">Play freely</a></div>
      <div><h3>Open a trace</h3><p>Step through a counterexample, from Tern or from any other protocol.</p>${opener()}</div></section></div>`;
}

/** Draws the start screen's picture: two messages cross, and a server crashes. */
const crossing = () => html`<svg class="crossing" viewBox="0 0 260 210" role="img" aria-label="Two servers. Their messages cross, and one server crashes.">
  <defs><marker id="tip" viewBox="0 0 8 8" refX="8" refY="4" markerWidth="7" markerHeight="7" orient="auto"><path d="M0 0L8 4L0 8z" /></marker></defs>
  ${svg`<line class="lane" x1="40" x2="40" y1="30" y2="200" /><line class="lane" x1="220" x2="220" y1="30" y2="200" />
  <text class="r0" x="40" y="18">r0</text><text class="r1" x="220" y="18">r1</text>
  <path class="mail" marker-end="url(#tip)" d="M40 50L212 96" /><path class="mail" marker-end="url(#tip)" d="M40 100L211 166" /><path class="mail" marker-end="url(#tip)" d="M220 100L48 160" />
  <circle class="r0" cx="40" cy="50" r="6" /><circle class="r0" cx="40" cy="100" r="6" /><circle class="r1" cx="220" cy="98" r="6" /><text class="end" x="220" y="176">✕</text>
  <text class="said" x="130" y="58">Will you take it?</text><text class="said" x="82" y="108">Never mind</text><text class="said" x="186" y="130">No</text>`}</svg>`;
