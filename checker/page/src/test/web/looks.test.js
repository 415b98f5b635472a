/** Tests accessibility and layout at screen widths from a phone to a projector. */
import assert from 'node:assert/strict';
import test, { after } from 'node:test';
import axe from 'axe-core';
import { click, key, launch, step, visit } from './browser.js';
import { FILE, data } from './built.js';
import { shard } from './shard.js';

const browser = await launch();
after(() => browser.close());

const CRASH = 'model=cancel&rules=order+loss&steps=ExportDir(r0,/a,r1);RemoteWaiter(r0,/a);FindStaleExportFreeze(r0,/a);HandleExportCancel(r1,r0)~2';

for (const [width, colorScheme] of shard(3, [[320, 'light'], [390, 'dark'], [800, 'light'], [1280, 'dark'], [1920, 'light']])) {
  test(`${width} pixels, ${colorScheme}: axe finds nothing serious, nothing scrolls sideways`, () => visit(browser, FILE, async page => {
    await page.evaluate(axe.source);
    for (const address of ['', 'lesson=paxos&part=break', 'lesson=raft-log&part=break', 'lesson=abd-register', 'lesson=bystanders&part=break', 'lesson=journal', CRASH]) {
      await page.goto(`${FILE}#${address}`);
      await page.waitForURL(/#$|model=/);
      if (address.startsWith('lesson')) await click(page, '[data-take]');
      if (address === CRASH) for (const fold of ['.more', '.rules', '.code', '.menu']) await page.locator(`${fold} > summary`).press('Enter');
      const { violations } = await page.evaluate(() => window.axe.run({ resultTypes: ['violations'] }));
      assert.deepEqual(violations.filter(it => /serious|critical/.test(it.impact)).map(it => `${address} ${it.id} ${it.nodes[0].target}`), []);
      assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), width, address);
    }
  }, { viewport: { width, height: 800 }, colorScheme }));
}

/** Runs in the page, and returns the parts of a lesson that are cut off or covered. */
function hidden() {
  const isSeen = element => {
    const { left, right, top, bottom } = element.getBoundingClientRect();
    return [top + 2, bottom - 2].every(y => element.contains(document.elementFromPoint((left + right) / 2, y)));
  };
  const parts = [...document.querySelectorAll('#task, .node, .shared, .controls'), document.querySelector('[data-take]')];
  return parts.filter(it => scrollY || document.querySelector('#stage').scrollTop || !isSeen(it)).map(it => it.className);
}

/** Runs in the page, and returns whether the steps cover a card although there is room below them. */
function coversNeedlessly() {
  const bottom = selector => Math.max(...[...document.querySelectorAll(selector)].map(it => it.getBoundingClientRect().bottom));
  const steps = document.querySelector('.moves').getBoundingClientRect();
  return bottom('.node') > steps.top + 1 && steps.bottom > bottom('.moves > *') + 12;
}

/** Takes the hinted steps of a task, and calls `check` before each. */
async function followHints(page, id, part, check) {
  await page.goto(`${FILE}#lesson=${id}&part=${part}`);
  await page.waitForURL(new RegExp(`lesson=${id}&part=${part}&model=`));
  for (let left = data.lessons.find(it => it.id === id).parts[part].steps; left > 0; left--) {
    await check(`${id}, ${left} steps before the goal`);
    await click(page, key('hint'));
    await click(page, '[data-take].hint');
  }
}

test('in a laptop’s window, the steps cover no card while there is room', () => visit(browser, FILE, async page => {
  for (const id of ['raft-log', 'journal', 'late']) await followHints(page, id, 'break', async where => assert.equal(await page.evaluate(coversNeedlessly), false, where));
}, { viewport: { width: 1366, height: 650 } }));

const CRASHED_VOTER = ['server3 receives RequestVote(1) from server1', 'server1 receives Vote(1) from server3', 'server3 crashes'];

test('on a phone, a list that hides a step says so, and no control has the name of a step', () => visit(browser, `${FILE}#lesson=raft-election&part=break`, async page => {
  for (const title of CRASHED_VOTER) await click(page, step(title));
  await page.locator('.moves').evaluate(it => it.scrollTo(0, 0));
  await page.locator('.below span').waitFor();
  assert.doesNotMatch(await page.innerText('.controls'), /Restart/);
  assert.ok((await page.locator('.controls').boundingBox()).height < 88, 'the controls take one row');
  await page.locator('.moves').evaluate(it => it.scrollTo(0, it.scrollHeight));
  await page.locator('.below span').waitFor({ state: 'hidden' });
}, { viewport: { width: 390, height: 844 } }));

const styleOf = (page, selector, property, pseudo) => page.locator(selector).first().evaluate((it, [name, part]) => getComputedStyle(it, part)[name], [property, pseudo]);

test('with forced colours, a change, the hint, the current lesson and a finished one are still marked', () => visit(browser, `${FILE}#lesson=owners`, async page => {
  await click(page, key('hint'));
  assert.equal(await styleOf(page, '.moves .hint', 'outlineStyle'), 'dashed');
  assert.equal(await styleOf(page, '.dot[aria-current]', 'textDecorationLine'), 'underline');
  for (const part of ['try', 'break']) await followHints(page, 'owners', part, () => {});
  assert.equal(await styleOf(page, '.dir.new', 'outlineStyle'), 'solid');
  assert.match(await page.textContent('.dir.new'), /\(changed\)/);
  await page.goto(`${FILE}#lesson=owners&part=predict`);
  await click(page, key('No, never'));
  assert.equal(await styleOf(page, '.dot.all', 'content', '::after'), '"✓"');
}, { forcedColors: 'active' }));

test('a placeholder has the colour of other quiet text', () => visit(browser, `${FILE}#model=cancel`, async page => {
  assert.equal(await styleOf(page, '#situation', 'color', '::placeholder'), await styleOf(page, '.quiet', 'color'));
}, { colorScheme: 'dark' }));

for (const [width, height] of [[1366, 768], [390, 844]]) {
  test(`${width} × ${height}: each lesson shows its task, its state and its first move without scrolling`, () => visit(browser, FILE, async page => {
    const faults = [];
    for (const lesson of data.lessons) {
      for (const part of Object.keys(lesson.parts)) {
        await page.goto(`${FILE}#lesson=${lesson.id}&part=${part}`);
        await page.waitForURL(/model=/);
        faults.push(...(await page.evaluate(hidden)).map(it => `${lesson.id} ${part}: ${it}`));
      }
    }
    assert.deepEqual(faults, []);
  }, { viewport: { width, height } }));
}

/** Runs in the page, and returns the parts of a lesson that are cut off, covered or too narrow for their words. */
function hiddenInLargeType() {
  const isSeen = element => {
    const { left, right, top, bottom } = element.getBoundingClientRect();
    const points = [[left + 8, top + 3], [right - 8, bottom - 3]];
    const fits = element.scrollWidth <= element.clientWidth + 8; // the fields have negative margins
    return fits && points.every(([x, y]) => element.contains(document.elementFromPoint(x, y)));
  };
  const parts = [...document.querySelectorAll('#task, .node, .shared, [data-take], .controls, .parts a')];
  return parts.filter(it => scrollY || document.querySelector('#stage').scrollTop || !isSeen(it)).map(it => it.textContent.trim().slice(0, 30));
}

const typeSize = page => page.evaluate(() => parseFloat(getComputedStyle(document.documentElement).fontSize));

async function chooseLargeType(page) {
  await click(page, key('menu'));
  await page.getByLabel('Large type').check();
  await page.keyboard.press('Escape');
  await page.waitForSelector('.sheet', { state: 'detached' });
}

for (const [width, height] of [[1366, 768], [1280, 720]]) {
  test(`${width} × ${height}, large type: each lesson shows its task, every node and every step without scrolling`, () => visit(browser, `${FILE}#lesson=free`, async page => {
    await chooseLargeType(page);
    const faults = [];
    for (const lesson of data.lessons) {
      for (const part of Object.keys(lesson.parts)) {
        await page.goto(`${FILE}#lesson=${lesson.id}&part=${part}`);
        await page.waitForURL(new RegExp(`lesson=${lesson.id}&part=${part}&model=`));
        faults.push(...(await page.evaluate(hiddenInLargeType)).map(it => `${lesson.id} ${part}: ${it}`));
        if (await typeSize(page) < 20) faults.push(`${lesson.id} ${part}: the type is small`);
      }
    }
    assert.deepEqual(faults, []);
  }, { viewport: { width, height } }));
}

test('in large type, the last step of the diagram is in the space that is left', () => visit(browser, `${FILE}#lesson=D&part=break`, async page => {
  await page.waitForURL(/lesson=raft-log/);
  await chooseLargeType(page);
  const { x, y, width, height } = await page.locator('.row-step[aria-current]').boundingBox();
  const isOnTop = ([left, top]) => Boolean(document.elementFromPoint(left, top)?.closest('.row-step[aria-current]'));
  assert.ok(await page.evaluate(isOnTop, [x + width / 2, y + height - 3]));
}, { viewport: { width: 1280, height: 720 } }));

test('large type shrinks when messages pile up, so that each stays in sight', () => visit(browser, `${FILE}#lesson=abd-register&part=break`, async page => {
  await chooseLargeType(page);
  const initial = await typeSize(page);
  for (let left = data.lessons.find(it => it.id === 'abd-register').parts.break.steps; left > 0; left--) {
    await click(page, key('hint'));
    await page.waitForSelector('[data-take].hint');
    assert.deepEqual(await page.evaluate(hiddenInLargeType), []);
    await click(page, '[data-take].hint');
  }
  assert.ok(await typeSize(page) < initial);
}, { viewport: { width: 1280, height: 720 } }));

test('a click outside the menu closes it', () => visit(browser, `${FILE}#lesson=paxos`, async page => {
  await click(page, key('menu'));
  await click(page, '.sheet .check');
  await click(page, '.asked');
  await page.waitForSelector('.sheet', { state: 'detached' });
}));

test('on a phone, the verdict is in sight of the last click', () => visit(browser, `${FILE}#lesson=freeze`, async page => {
  await click(page, step('AuthUnpin(r0, /a)'));
  await click(page, step('HandleExportDiscoverAck(r0, r1)'));
  const { y, height } = await page.locator(key('next')).boundingBox();
  assert.ok(y >= 0 && y + height <= 844 && height >= 44);
}, { viewport: { width: 390, height: 844 } }));

test('the sequence diagram can take the room of the lesson', () => visit(browser, `${FILE}#lesson=paxos&part=predict`, async page => {
  const width = async () => (await page.locator('.chart > svg').boundingBox()).width;
  const narrow = await width();
  await click(page, key('widen'));
  assert.ok(await width() > 1.5 * narrow);
  await click(page, key('widen'));
  await page.waitForSelector('#lesson');
}));

test('the first key skips the header and keeps the run', () => visit(browser, `${FILE}#${CRASH}`, async page => {
  await page.waitForSelector('#stage');
  for (const name of ['Tab', 'Enter']) await page.keyboard.press(name);
  assert.equal(await page.evaluate(() => document.activeElement.id), 'stage');
  assert.match(page.url(), /at=4$/);
}));
