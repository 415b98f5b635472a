/** Tells screen readers what is new on the page. They may skip a live region that appears together with its text, so one lasting region repeats the texts. */

/** The latest step, and then the verdicts, hints and notes, without their buttons. */
const NEWS = ['.scene > p', 'p.verdict, div.verdict > :not(.row), .advice, .note'];

const region = /** @type {HTMLElement} */ (document.getElementById('said'));

/** Adds each text that the region lacks, and removes those that the page no longer shows. @param {HTMLElement} root */
export function announce(root) {
  const texts = NEWS.flatMap(it => [...root.querySelectorAll(it)]).map(it => words(/** @type {HTMLElement} */ (it)));
  const known = [...region.children];
  for (const it of known) if (!texts.includes(it.textContent)) it.remove();
  for (const text of texts) if (!known.some(it => it.textContent === text)) region.append(Object.assign(document.createElement('p'), { textContent: text }));
}

/** Returns the text of an element on one line, without the count of a running search. @param {HTMLElement} element */
const words = element => element.innerText.trim().replace(/(?<=\w) *\n/g, '. ').replace(/\s+/g, ' ').replace(/… [\d,]+ states$/, '…');
