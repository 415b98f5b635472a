/** Measures the page's speed and size for the manual. Given a file name, it saves the README's screenshot there instead. */
import { gzipSync } from 'node:zlib';
import { click, key, launch, says, step, visit } from './browser.js';
import { FILE, text } from './built.js';

const CRASH = ['ExportDir(r0, /a, r1)', 'PublishStopping(r1)', 'HandleMdsMap(r1, 1)', 'RemoteWaiter(r0, /a)', 'FindStaleExportFreeze(r0, /a)', 'HandleExportDiscover(r1, r0)', 'HandleExportCancel(r1, r0)'];
const RUNS = 7;

/** Runs in the page, and returns the milliseconds from a click until the new layout is known. */
async function timeClick(button) {
  const begin = performance.now();
  button.click();
  await Promise.resolve();
  document.body.getBoundingClientRect();
  return performance.now() - begin;
}

/** Runs in the page, and returns the milliseconds that the worker needs to search all states of `cancel`. */
async function timeSearch() {
  const { search } = await import('tern/search.js');
  return (await search({ model: 'cancel', set: '', repairs: '', rules: '', steps: [], situation: 'not r0 owns /a and not r1 owns /a', limit: 1e4 }).answer).ms;
}

async function measure(browser) {
  const times = { 'first button': [], step: [], 'step that aborts': [], 'warm search': [] };
  for (let run = 0; run < RUNS; run++) {
    await visit(browser, FILE, async page => {
      await page.waitForSelector(key('begin'));
      times['first button'].push(await page.evaluate(() => performance.getEntriesByType('navigation')[0].domContentLoadedEventEnd));
      await page.goto(`${FILE}#model=cancel`);
      for (const title of CRASH) times[title === CRASH.at(-1) ? 'step that aborts' : 'step'].push(await page.locator(step(title)).evaluate(timeClick));
      await page.evaluate(timeSearch);
      times['warm search'].push(await page.evaluate(timeSearch));
    });
  }
  for (const [name, all] of Object.entries(times)) {
    all.sort((a, b) => a - b);
    console.log(`${name}: median ${all[all.length >> 1].toFixed()} ms, longest ${all.at(-1).toFixed()} ms`);
  }
  const file = Buffer.from(text('checker/page/target/page/tern.html'));
  console.log(`${file.length} bytes, ${gzipSync(file).length} compressed; Chromium ${browser.version()}`);
}

const shoot = (browser, path) => visit(browser, `${FILE}#lesson=crash&part=break`, async page => {
  for (const title of CRASH) await click(page, step(title));
  await says(page, '#task', 'no shorter path');
  await page.screenshot({ path });
}, { viewport: { width: 1360, height: 900 } });

const browser = await launch();
await (process.argv[2] ? shoot(browser, process.argv[2]) : measure(browser));
await browser.close();
