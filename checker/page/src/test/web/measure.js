/**
 * Measures the page's speed and size for the manual. Given another page's `tern.html`, it measures both in turns.
 * Given a file name that ends in `.png`, it saves the README's screenshot there instead.
 */
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { gzipSync } from 'node:zlib';
import { click, key, launch, step, visit } from './browser.js';
import { FILE } from './built.js';

const CRASH = ['ExportDir(r0, /a, r1)', 'PublishStopping(r1)', 'HandleMdsMap(r1, 1)', 'RemoteWaiter(r0, /a)', 'FindStaleExportFreeze(r0, /a)', 'HandleExportDiscover(r1, r0)', 'HandleExportCancel(r1, r0)'];
const RUNS = 11;

/** Runs in the page, and returns the milliseconds from a click until the new layout is known. */
async function timeClick(button) {
  const begin = performance.now();
  button.click();
  await Promise.resolve();
  document.body.getBoundingClientRect();
  return performance.now() - begin;
}

/** Runs in the page, and returns the milliseconds that it takes to open a model of Ceph. */
async function timeOpening() {
  const begin = performance.now();
  location.hash = '#model=cancel';
  await new Promise(done => addEventListener('hashchange', done));
  document.body.getBoundingClientRect();
  return performance.now() - begin;
}

/** Runs in the page, and returns the milliseconds that the worker needs to search all states of `cancel`. */
async function timeSearch() {
  const { search } = await import('tern/search.js');
  return (await search({ model: 'cancel', set: '', repairs: '', rules: '', steps: [], situation: 'not r0 owns /a and not r1 owns /a', limit: 1e4 }).answer).ms;
}

/** Opens a page in a fresh tab, and passes the name and the milliseconds of each operation to `record`. */
const sample = (browser, file, record) => visit(browser, file, async page => {
  await page.waitForSelector(key('begin'));
  record('first button', await page.evaluate(() => performance.getEntriesByType('navigation')[0].domContentLoadedEventEnd));
  record('first model of Ceph', await page.evaluate(timeOpening));
  for (const title of CRASH) record(title === CRASH.at(-1) ? 'step that aborts' : 'step', await page.locator(step(title)).evaluate(timeClick));
  await page.evaluate(timeSearch);
  record('warm search', await page.evaluate(timeSearch));
}, { reducedMotion: 'no-preference' });

async function measure(browser, files) {
  const times = files.map(() => ({}));
  for (let run = 0; run < RUNS; run++) {
    for (const i of run % 2 ? [...files.keys()].reverse() : files.keys()) await sample(browser, files[i], (name, ms) => (times[i][name] ??= []).push(ms));
  }
  files.forEach((file, i) => {
    const bytes = readFileSync(new URL(file));
    console.log(`${file}: ${bytes.length} bytes, ${gzipSync(bytes).length} compressed; Chromium ${browser.version()}`);
    for (const [name, all] of Object.entries(times[i])) {
      all.sort((a, b) => a - b);
      console.log(`  ${name}: median ${all[all.length >> 1].toFixed()} ms, longest ${all.at(-1).toFixed()} ms`);
    }
  });
}

const shoot = (browser, path) => visit(browser, `${FILE}#lesson=late&part=break`, async page => {
  await click(page, step('ExportLoggedFinish(r1)'));
  await page.mouse.move(0, 0);
  await page.screenshot({ path });
}, { viewport: { width: 1366, height: 768 } });

const [, , argument] = process.argv;
const browser = await launch();
await (argument?.endsWith('.png') ? shoot(browser, argument) : measure(browser, argument ? [FILE, pathToFileURL(argument).href] : [FILE]));
await browser.close();
