/** Browser helpers. A test fails if the page throws, logs an error, or requests an external resource. */
import assert from 'node:assert/strict';
import { execSync } from 'node:child_process';
import { chromium } from 'playwright-core';

/** The headless shell comes first, because it needs about half the processor time of the whole browser. */
const NAMES = ['chromium-headless-shell', 'chromium', 'chromium-browser', 'google-chrome'];

export const launch = () => chromium.launch({
  executablePath: process.env.CHROMIUM ?? execSync(NAMES.map(name => `command -v ${name}`).join(' || ')).toString().trim(),
});

/** Opens an address in a new tab, and passes the tab to `use`. */
export async function visit(browser, address, use, options = {}) {
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 }, reducedMotion: 'reduce', ...options });
  const own = ['data:', 'blob:', address.split(/#|live\.html$/)[0]];
  const faults = [];
  page.setDefaultTimeout(60000);
  page.on('pageerror', error => faults.push(error.message));
  page.on('console', message => message.type() === 'error' && faults.push(message.text()));
  page.on('request', request => own.some(start => request.url().startsWith(start)) || faults.push(request.url()));
  try {
    await page.goto(address);
    await use(page);
  } finally {
    await page.close();
    assert.deepEqual(faults, []);
  }
}

export const key = name => `[data-key="${name}"]`;
export const step = title => `[data-take="${title}"]`;

/** Waits until an element with this text is visible. */
export const says = (page, selector, words) => page.locator(selector, { hasText: words }).first().waitFor();

export const click = (page, selector) => page.locator(selector).first().click();

/** Drops a file with these bytes onto the page. */
export const drop = (page, bytes) => page.evaluate(content => {
  const dataTransfer = new DataTransfer();
  dataTransfer.items.add(new File([Uint8Array.from(atob(content), c => c.charCodeAt(0))], 'trace'));
  dispatchEvent(new DragEvent('drop', { dataTransfer }));
}, Buffer.from(bytes).toString('base64'));

/** Runs in the page, and estimates the number of presses of Tab that lead to a control; negative for Shift+Tab. */
function tabsTo(target) {
  const stops = [...document.querySelectorAll('a[href], button:enabled, select, input, summary, [tabindex="0"], :focus')].filter(it => it.checkVisibility());
  return stops.indexOf(target) - stops.indexOf(document.activeElement);
}

/** Reaches a control with Tab alone, and presses Enter. */
export async function type(page, selector) {
  const target = await page.waitForSelector(selector);
  for (let attempt = 0; attempt < 10; attempt++) {
    const tabs = await target.evaluate(tabsTo);
    if (!tabs) return page.keyboard.press('Enter');
    for (let i = 0; i < Math.abs(tabs); i++) await page.keyboard.press(tabs < 0 ? 'Shift+Tab' : 'Tab');
  }
  return assert.fail(`the keyboard does not reach ${selector}`);
}
