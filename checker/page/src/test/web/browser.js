/** Browser helpers. A test fails if the page throws, logs an error, or requests an external resource. */
import assert from 'node:assert/strict';
import { execSync } from 'node:child_process';
import { chromium } from 'playwright-core';

export const launch = () => chromium.launch({
  executablePath: process.env.CHROMIUM ?? execSync('command -v chromium || command -v chromium-browser || command -v google-chrome').toString().trim(),
});

/** Opens an address in a new tab, and passes the tab to `use`. */
export async function visit(browser, address, use, options = {}) {
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 }, ...options });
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

/** Reaches a control with Tab alone, and presses Enter. */
export async function type(page, selector) {
  const target = await page.waitForSelector(selector);
  for (let i = 0; i < 100; i++) {
    const way = await target.evaluate(it => it.compareDocumentPosition(document.activeElement));
    await page.keyboard.press(way === 0 ? 'Enter' : way & 4 ? 'Shift+Tab' : 'Tab');
    if (way === 0) return;
  }
  assert.fail(`the keyboard does not reach ${selector}`);
}
