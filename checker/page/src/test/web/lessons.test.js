/** Plays every lesson with the mouse and with the keyboard, making both wrong and right choices. */
import assert from 'node:assert/strict';
import test, { after } from 'node:test';
import { click, key, launch, says, step, type, visit } from './browser.js';
import { FILE, data } from './built.js';

const browser = await launch();
after(() => browser.close());

/** Follows the hints to the goal. At the first choice, it takes a wrong step and then goes back. */
async function solve(page, use, task) {
  let strayed = false;
  for (let left = task.steps; left > 0; left--) {
    await use(page, key('hint'));
    await says(page, '#task .verdict', new RegExp(`^${left} steps? to go`));
    const [right, wrong] = await page.evaluate(() => ['.hint', ':not(.hint)'].map(it => [...document.querySelectorAll(`[data-take]${it}`)].pop()?.dataset.take));
    if (wrong && !strayed && left > 1) {
      strayed = true;
      await use(page, step(wrong));
      assert.equal(await page.locator('#task.solved, .hint').count(), 0);
      await use(page, key('back'));
    }
    await use(page, step(right));
  }
  await says(page, '#task.solved', 'There is no shorter path');
}

async function predict(page, use, task) {
  const answers = ['No, never', 'Yes, it can happen'];
  const [wrong, right] = task.steps < 0 ? answers.reverse() : answers;
  await use(page, key(wrong));
  await says(page, '#task .verdict', 'Wrong.');
  await use(page, key(right));
  await says(page, '#task .verdict', 'Right.');
}

for (const [name, use] of [['clicks', click], ['keyboard', type]]) {
  test(`all lessons and the first finding, by ${name}`, () => visit(browser, FILE, async page => {
    await use(page, key('begin'));
    for (const lesson of data.lessons) {
      for (const [part, task] of Object.entries(lesson.parts)) {
        await page.waitForURL(new RegExp(`lesson=${lesson.id}&part=${part}&model`));
        await (part === 'predict' ? predict : solve)(page, use, task);
        if (part === 'break') {
          await use(page, key('again'));
          await says(page, '#task', /With all rules and repairs, /);
        }
        await use(page, key('next'));
      }
    }
    await says(page, '#lesson', 'Exercise 1 of');
    assert.equal(await page.locator('.dot.all').count(), data.lessons.length);
    await solve(page, use, data.findings[0].task);
  }));
}

test('a dead end is told unasked, with the step to blame', () => visit(browser, `${FILE}#lesson=ask`, async page => {
  for (const title of ['PublishStopping(r1)', 'HandleMdsMap(r0, 1)', 'HandleMdsMap(r1, 1)']) await click(page, step(title));
  await says(page, '#task', 'Step 2 made the goal unreachable');
  await click(page, key('undo'));
  await page.waitForSelector(step('ExportDir(r0, /a, r1)'));
}));

test('a double click takes one step', () => visit(browser, `${FILE}#lesson=free`, async page => {
  await page.dblclick(step('ExportDir(r0, /a, r1)'));
  assert.match(page.url(), /at=1$/);
}));

test('a word is explained under the pointer', () => visit(browser, `${FILE}#lesson=journal`, async page => {
  await page.locator('.idea .word', { hasText: 'journal' }).first().hover();
  await says(page, '#meaning', 'notebook on disk');
}));

test('a class votes on a prepared moment', () => visit(browser, `${FILE}#model=cancel`, async page => {
  await click(page, key('menu'));
  await page.getByLabel('before each step').check();
  await click(page, step('ExportDir(r0, /a, r1)'));
  await page.reload();
  for (const name of ['vote0', 'vote0', 'vote3', 'reveal']) await click(page, key(name));
  await says(page, '.verdict', 'r0 sends a message. 2 of 3 expected it.');
}));
