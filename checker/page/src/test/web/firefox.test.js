/** Plays one lesson and opens one trace in an installed Firefox. Puppeteer drives it, since Playwright needs its own build of Firefox. */
import assert from 'node:assert/strict';
import { execSync } from 'node:child_process';
import test, { after } from 'node:test';
import { launch } from 'puppeteer-core';
import { drop, key } from './browser.js';
import { FILE, data, text } from './built.js';

const browser = await launch({ browser: 'firefox', executablePath: execSync('command -v firefox-esr || command -v firefox').toString().trim() });
after(() => browser.close());

/** Opens an address in a new tab, and passes the tab to `use`. The page must not throw. */
async function visit(address, use) {
  const page = await browser.newPage();
  const faults = [];
  page.setDefaultTimeout(60000);
  page.on('pageerror', error => faults.push(error.message));
  await page.goto(address);
  await use(page);
  assert.deepEqual(faults, []);
}

const textOf = (page, selector) => page.locator(selector).map(it => it.textContent).wait();

test('a lesson is solved by its hints', () => visit(`${FILE}#lesson=copy&part=break`, async page => {
  for (let left = data.lessons.find(it => it.id === 'copy').parts.break.steps; left > 0; left--) {
    for (const it of [key('hint'), '[data-take].hint']) await page.locator(it).click();
  }
  assert.match(await textOf(page, '#task.solved'), /You broke it/);
}));

test('a dropped trace opens', () => visit(FILE, async page => {
  await page.waitForSelector('.start');
  await drop(page, text('spec/findings/unknown-cancel.ndjson'));
  assert.match(await textOf(page, '.ending'), /r1 crashed/);
  const header = '{"tern":1,"model":"Lock.java","ending":"Mutex does not hold after 2 steps","steps":2}\n{"action":"Enter"}\n';
  for (const [trace, selector, words] of [[`${header}{"action":"Enter"}`, '.outcome', /The file reports: Mutex does not hold/], [header, '.notice', /cut short/]]) {
    await drop(page, trace);
    assert.match(await textOf(page, selector), words);
    assert.ok(await (await page.$(selector)).isIntersectingViewport());
  }
}));
