/** Starts the page, and redraws it after each change of its state. */
import { render } from 'lit-html';
import { go, open } from 'tern/actions.js';
import { read, write } from 'tern/address.js';
import { announce } from 'tern/announce.js';
import { classroom } from 'tern/classroom.js';
import { data } from 'tern/data.js';
import { stopOutdatedSearch } from 'tern/finder.js';
import { soFar, task } from 'tern/hint.js';
import { isThere } from 'tern/kernel.js';
import { explain } from 'tern/meaning.js';
import { animate } from 'tern/motion.js';
import { page } from 'tern/page.js';
import { enlarge, fit } from 'tern/projector.js';
import { isSolved, onChange, state } from 'tern/state.js';
import { closeMenu } from 'tern/teacher.js';
import { listen, openGiven, reopen } from 'tern/trace.js';
import { watch } from 'tern/tutor.js';

const root = /** @type {HTMLElement} */ (document.getElementById('page'));
let shown = '';
let steps = 0;
/** @type {Element | null | undefined} */
let followed;
let followedHeight = 0;
/** @type {(Element | null)[]} */
let announced = [];
let noticed = state.notice;

function draw() {
  const key = focused();
  stopOutdatedSearch();
  animate(root);
  render(page(), root);
  const { place } = state;
  const where = `${place.view} ${place.id || place.goal} ${place.part}`;
  if (where !== shown || place.steps.length < steps) enlarge();
  steps = place.steps.length;
  fit();
  refocus(key);
  const hash = write(place);
  const { large } = classroom;
  if ((location.hash || '#') !== hash || history.state?.large !== large) history.replaceState({ large }, '', hash);
  announce(root);
  if (where !== shown) arrived(place.view === 'lesson' && shown.startsWith(`lesson ${place.id} `));
  shown = where;
  follow();
  const exercise = task();
  if (exercise) watch(exercise, isSolved() ? exercise.begin : soFar());
}

/** @returns {string | undefined} */
const focused = () => /** @type {HTMLElement | null} */ (document.activeElement)?.dataset.key;

/** Restores the focus after a redraw, or moves it to the next available control if its element is gone. @param {string | undefined} key */
function refocus(key) {
  if (key === undefined || focused() === key) return;
  const next = root.querySelector(`[data-key="${CSS.escape(key)}"]:not(:disabled)`) ?? root.querySelector('#task .go') ?? root.querySelector('#stage [data-take], #stage .icon:enabled') ?? root.querySelector('h2');
  /** @type {HTMLElement | null} */ (next)?.focus({ preventScroll: true });
}

/** Updates the title, scroll position and focus after navigation. @param {boolean} near whether the new view is another part of the same lesson */
function arrived(near) {
  const first = shown === '';
  const heading = /** @type {HTMLElement | null} */ (root.querySelector(near ? '#task' : 'main h2'));
  document.title = near || !heading ? document.title : `${heading.textContent?.trim()} · Tern`;
  if (first) return;
  if (!near) scrollTo(0, 0);
  heading?.focus({ preventScroll: !near });
}

/** @param {KeyboardEvent} event */
function keys(event) {
  if (event.altKey || event.ctrlKey || event.metaKey || !(event.target instanceof Element)) return;
  if (event.target.matches('input:not([type=checkbox]), select, textarea, pre')) return;
  if (event.key === 'ArrowLeft') go(state.place.at - 1);
  if (event.key === 'ArrowRight') go(state.place.at + 1);
  if (/^Page(Up|Down)$/.test(event.key) && state.place.steps.length) { // presenters' remotes send these keys
    event.preventDefault();
    go(state.place.at + (event.key === 'PageUp' ? -1 : 1));
  }
  if (event.key === 'Enter' && event.repeat) event.preventDefault();
}

/** @param {string} hash */
function openAddress(hash) {
  const place = read(hash, data.lessons);
  if (place.view === 'trace') reopen(place);
  else if (place.view === 'start' && !data.lessons.length) openDefault();
  else open(place);
}

/** Opens the trace or the address that the page was built for, or else its lessons or its free play. */
async function openDefault() {
  if (!await openGiven()) open(read(data.open || (data.lessons.length ? '' : '#lesson=free'), data.lessons));
}

/** Handles the "Skip to the content" link without changing the address. @param {Event} event */
function skip(event) {
  event.preventDefault();
  /** @type {HTMLElement | null} */ (root.querySelector('#stage') ?? root.querySelector('main h2'))?.focus();
}

/** Scrolls the history to the step shown, if the history scrolls by itself, and scrolls a new answer, verdict, hint or notice into view. Of several, the last counts. */
function follow() {
  const run = root.querySelector('.run');
  const row = run?.querySelector('[aria-current]');
  if (run && row && (row !== followed || run.clientHeight !== followedHeight)) run.scrollTop = offset(row, run) - Math.min(run.clientHeight * 0.7, run.clientHeight - row.clientHeight);
  followed = row;
  followedHeight = run?.clientHeight ?? 0;
  const news = [root.querySelector('.find .verdict'), root.querySelector('.moves .hint') ?? root.querySelector('.talk :is(.verdict, .ending, .outcome, .expect)')];
  news.forEach((it, i) => it !== announced[i] && it?.scrollIntoView({ block: 'nearest' }));
  announced = news;
  if (state.notice && state.notice !== noticed) root.querySelector('.notice')?.scrollIntoView({ block: 'nearest' });
  noticed = state.notice;
  markCutOff();
}

/** Marks the list of possible steps while one of them is mostly below its edge. */
function markCutOff() {
  const list = root.querySelector('.moves');
  const edge = list?.getBoundingClientRect().bottom ?? 0;
  const steps = [...list?.querySelectorAll('[data-take]') ?? []].map(it => it.getBoundingClientRect());
  list?.toggleAttribute('data-cut', steps.some(it => it.top + it.height / 2 > edge));
}

/** Returns the distance from the top of a scrolling element's content to a descendant. @param {Element} inner @param {Element} outer */
const offset = (inner, outer) => inner.getBoundingClientRect().top - outer.getBoundingClientRect().top + outer.scrollTop;

function begin() {
  document.querySelector('.skip')?.addEventListener('click', skip);
  root.replaceChildren();
  onChange(draw);
  explain();
  listen();
  // A redraw may have put the old address back before this event arrives.
  addEventListener('hashchange', event => openAddress(new URL(event.newURL).hash));
  document.addEventListener('keydown', keys);
  for (const type of ['click', 'keydown']) document.addEventListener(type, closeMenu);
  root.addEventListener('scroll', markCutOff, { capture: true });
  addEventListener('resize', () => { enlarge(); fit(); follow(); });
  if (location.hash.length > 1) openAddress(location.hash);
  else openDefault();
}

if (isThere() || !data.models.length) begin();
else root.textContent = 'Tern’s kernel could not be loaded, so this page cannot show anything. Reload the page, or rebuild it with “checker/tern page”.';
