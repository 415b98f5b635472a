/** Animates a step: its message flies into the receiver's card, and then new messages fly out of the sender's. */
import { pace } from 'tern/player.js';
import { state } from 'tern/state.js';

const still = matchMedia('(prefers-reduced-motion: reduce)');

/** @type {import('tern/types.js').Look | null} the view that is on the screen */
let drawn = null;

/** Call this before each redraw. It notes the position of the delivered message, and animates before the next paint. @param {HTMLElement} root */
export function animate(root) {
  const { seen, before, place } = state;
  const scene = seen !== drawn && before === drawn ? seen?.scenes[place.at - 1] : undefined;
  if (seen !== drawn) document.querySelectorAll('.flying').forEach(it => it.remove());
  drawn = seen;
  if (!scene || still.matches) return;
  const delivered = root.querySelector(`.letter[data-take="${CSS.escape(scene.title)}"]`);
  const arrival = delivered && { copy: copyOf(delivered), box: delivered.getBoundingClientRect() };
  requestAnimationFrame(() => {
    const card = root.querySelector(`[data-node="${CSS.escape(scene.at)}"]`)?.getBoundingClientRect();
    if (!card || state.seen !== seen) return;
    const duration = Math.min(450, pace() * 0.45);
    if (arrival) fly(arrival.copy, arrival.box, card, { duration: duration * 0.7, direction: 'reverse' });
    const delay = arrival ? duration * 0.6 : 0;
    for (const letter of root.querySelectorAll('.letter.sent')) {
      fly(copyOf(letter), letter.getBoundingClientRect(), card, { duration, delay });
      letter.animate({ opacity: [0, 0] }, { duration: delay + duration });
    }
  });
}

/** Returns a copy of a message's button that is only a picture. @param {Element} letter */
function copyOf(letter) {
  const copy = document.createElement('span');
  copy.className = `${letter.className.replace('hint', '')} flying`;
  copy.inert = true;
  copy.append(...letter.cloneNode(true).childNodes);
  return copy;
}

/** Moves a copy from a card to a message's position, or back. @param {HTMLElement} copy @param {DOMRect} box @param {DOMRect} card @param {KeyframeAnimationOptions} timing */
function fly(copy, box, card, timing) {
  Object.assign(copy.style, { left: `${box.left}px`, top: `${box.top}px`, width: `${box.width}px` });
  document.body.append(copy);
  const offset = `${card.left + card.width / 2 - box.left - box.width / 2}px ${card.top + card.height / 2 - box.top - box.height / 2}px`;
  const frames = [{ translate: offset, scale: 0.5, opacity: 0 }, { opacity: 1, offset: 0.25 }, { translate: '0 0', scale: 1, opacity: 1 }];
  copy.animate(frames, { ...timing, easing: 'ease-in-out', fill: 'both' }).onfinish = () => copy.remove();
}
