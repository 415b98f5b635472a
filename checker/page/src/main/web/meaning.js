/** Shows the definition of a glossary term as a tooltip while the pointer or the focus is on the term. */

const tip = document.createElement('div');
tip.id = 'meaning';
tip.setAttribute('role', 'tooltip');
tip.hidden = true;

/** @type {HTMLElement | null} */
let word = null;

/** @param {EventTarget | null} target */
const at = target => (target instanceof Element ? /** @type {HTMLElement | null} */ (target.closest('[data-meaning]')) : null);

/** @param {HTMLElement} of */
function show(of) {
  hide();
  word = of;
  tip.textContent = of.dataset.meaning ?? '';
  tip.hidden = false;
  of.setAttribute('aria-describedby', tip.id);
  const box = of.getBoundingClientRect();
  const width = Math.min(320, innerWidth - 24);
  tip.style.width = `${width}px`;
  tip.style.left = `${Math.max(12, Math.min(box.left, innerWidth - width - 12))}px`;
  const below = box.bottom + tip.offsetHeight + 8 < innerHeight;
  tip.style.top = `${below ? box.bottom + 4 : Math.max(4, box.top - tip.offsetHeight - 4)}px`;
}

function hide() {
  word?.removeAttribute('aria-describedby');
  word = null;
  tip.hidden = true;
}

export function explain() {
  document.body.append(tip);
  document.addEventListener('mouseover', event => {
    const found = at(event.target);
    if (found) show(found);
    else if (word && event.target !== tip && word !== document.activeElement) hide();
  });
  document.addEventListener('focusin', event => {
    const found = at(event.target);
    if (found) show(found);
    else hide();
  });
  document.addEventListener('keydown', event => {
    if (event.key === 'Escape') hide();
  });
  addEventListener('scroll', hide, true);
}
