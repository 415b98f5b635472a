/** The teacher's menu: a link to the current state, a vote before each step, large type, full screen, and printing. */
import { html, nothing } from 'lit-html';
import { classroom } from 'tern/classroom.js';
import { changed, state } from 'tern/state.js';

export const teacher = () => html`<details class="menu"><summary data-key="menu">For a class</summary><div class="sheet">
  <button type="button" class="act" data-key="copy" @click=${copy}>Copy a link to this moment</button>
  ${classroom.link ? html`<p class="quiet" role="status">${classroom.copied ? 'Copied. It opens the page just as it is now.' : html`<label>Copy it from here<input readonly .value=${classroom.link} @focus=${select}></label>`}</p>` : nothing}
  <label class="check"><input type="checkbox" .checked=${classroom.asks} @change=${asks}> Ask “What do you expect?” before each step</label>
  <label class="check"><input type="checkbox" .checked=${classroom.large} @change=${large}> Large type</label>
  ${document.fullscreenEnabled ? html`<button type="button" class="act" data-key="full" @click=${full}>Full screen</button>` : nothing}
  <button type="button" class="act" data-key="print" @click=${() => print()}>Print this run</button></div></details>`;

async function copy() {
  classroom.link = location.href;
  try {
    await navigator.clipboard.writeText(location.href);
    classroom.copied = true;
  } catch {
    classroom.copied = false;
  }
  changed();
}

/** @param {Event} event */
const select = event => /** @type {HTMLInputElement} */ (event.target).select();

/** @param {Event} event */
function asks(event) {
  classroom.asks = /** @type {HTMLInputElement} */ (event.target).checked;
  if (!classroom.asks) state.place.expect = '';
  changed();
}

/** @param {Event} event */
function large(event) {
  classroom.large = /** @type {HTMLInputElement} */ (event.target).checked;
  document.documentElement.classList.toggle('large', classroom.large);
  changed();
}

function full() {
  if (document.fullscreenElement) document.exitFullscreen();
  else document.documentElement.requestFullscreen().catch(() => {});
}
