/** Shows what the page is waiting for, without a redraw. The style sheet holds the text back for half a second. */

let waiting = 0;

/** Returns the result of some work, and shows a text until then. @template T @param {string} text @param {Promise<T>} work */
export async function busy(text, work) {
  waiting++;
  document.body.dataset.busy = text;
  document.body.ariaBusy = 'true';
  try {
    return await work;
  } finally {
    if (--waiting === 0) document.body.ariaBusy = null;
  }
}
