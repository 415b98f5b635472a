/** Plays every lesson with the mouse and with the keyboard, making both wrong and right choices. */
import assert from 'node:assert/strict';
import test, { after } from 'node:test';
import { click, key, launch, says, step, type, visit } from './browser.js';
import { FILE, data } from './built.js';
import { shard } from './shard.js';

const browser = await launch();
after(() => browser.close());

/** Follows the hints to the goal. At the first choice, it takes a wrong step and then goes back. */
async function solve(page, use, task) {
  let strayed = false;
  for (let left = task.steps; left > 0; left--) {
    await use(page, key('hint'));
    await says(page, '.advice', new RegExp(`^${left} steps? to go`));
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

for (const [name, use] of shard(2, [['clicks', click], ['keyboard', type]])) {
  test(`all lessons and the first finding, by ${name}`, () => visit(browser, FILE, async page => {
    await use(page, key('begin'));
    for (const lesson of data.lessons) {
      for (const [part, task] of Object.entries(lesson.parts)) {
        await page.waitForURL(new RegExp(`lesson=${lesson.id}&part=${part}&model`));
        await (part === 'predict' ? predict : solve)(page, use, task);
        if (part === 'break') await says(page, '.concept', lesson.concept.name);
        if (part === 'break' && data.models.some(it => it.name === task.model)) {
          await use(page, key('again'));
          await says(page, '#task', task.rule.length ? 'With the rule in force, ' : 'With Tern’s repairs, ');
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

test('a task stays solved while the run goes on, but not in a branch before its goal', () => visit(browser, `${FILE}#lesson=raft-election`, async page => {
  await solve(page, click, data.lessons.find(it => it.id === 'raft-election').parts.try);
  await click(page, '.letter[data-take]');
  await page.reload();
  await says(page, '#task.solved', 'Done in 3 steps');
  for (const it of [key('h1'), '.offer']) await click(page, it);
  await says(page, '.scene', 'Step 2');
  assert.equal(await page.locator('#task.solved').count(), 0);
}));

test('a dead end is found in a graph, too', () => visit(browser, `${FILE}#lesson=two-phase-commit`, async page => {
  await page.getByRole('button', { name: 'Refuse' }).first().click();
  await says(page, '#task', 'Step 1 made the goal unreachable');
}));

test('an acceptor receives a lower ballot, and ignores it', () => visit(browser, `${FILE}#lesson=paxos`, async page => {
  await click(page, step('acceptor3 receives Prepare(1) from proposer1'));
  await says(page, '.reason', 'acceptor3 ignores it');
  assert.equal(await page.locator('[aria-label="At acceptor3"] .letter').count(), 0);
}));

test('the reader of the register shows the value that it has returned', () => visit(browser, `${FILE}#lesson=abd-register&part=predict`, async page => {
  await says(page, '[data-node=reader1]', /IDLE.*1 · y/s);
}));

test('the commit point is appended to the journal, and a crash keeps it', () => visit(browser, `${FILE}#lesson=journal&part=break`, async page => {
  const journal = rank => page.locator(`[data-node=${rank}] .cell:not(.pending)`).evaluateAll(all => all.map(it => it.textContent.replace(' (changed)', '')));
  await page.waitForSelector('.journal');
  const before = await journal('r0');
  for (const title of ['ImportLoggedStart(r1)~unsaved', 'HandleExportAck(r0, r1)', 'ExportLoggedFinish(r0)', 'Halt(r0)']) await click(page, step(title));
  assert.deepEqual(await journal('r0'), [...before, '/a is gone']);
  assert.deepEqual(await journal('r1'), []);
}));

test('a server that is still reading its journal may change nothing', () => visit(browser, `${FILE}#model=exporter-recovers&steps=Halt(r0);PublishFailed(r0);PublishReplay(r0);BootStart(r0,1)`, async page => {
  await says(page, '[data-node=r0]', 'reads its journal');
  assert.equal(await page.locator('[data-node=r0] .folder.owned').count(), 2);
  assert.equal(await page.locator('.truth .who').count(), 0);
}));

test('the last lesson shows the crash of real Ceph beside the steps of the reader', () => visit(browser, `${FILE}#lesson=real&part=break`, async page => {
  const task = data.lessons.at(-1).parts.break;
  await solve(page, click, task);
  await says(page, '.beside pre', 'FAILED');
  assert.equal(await page.locator('.beside li').count(), task.steps);
}));

test('Play takes the steps of the protocol, and moves the messages', () => visit(browser, `${FILE}#model=handover&set=MaxPins=0;MaxLocks=0`, async page => {
  await page.clock.install();
  await click(page, key('play'));
  await page.waitForSelector('.flying', { state: 'attached' });
  await click(page, key('play'));
  const paused = page.url();
  await page.clock.runFor(5000);
  assert.equal(page.url(), paused);
  await page.selectOption(key('speed'), '3');
  await click(page, key('play'));
  await page.clock.runFor(10000);
  await says(page, '.truth', /\/a\s+r1/);
  await says(page, key('play'), 'Play');
}, { reducedMotion: 'no-preference' }));

test('in a task, Play takes no step that makes the goal unreachable', () => visit(browser, FILE, async page => {
  await page.clock.install();
  for (const [id, part] of [['two-phase-commit', 'try'], ['two-phase-commit', 'break'], ['paxos', 'break']]) {
    await page.goto(`${FILE}#lesson=${id}&part=${part}`);
    await page.waitForURL(new RegExp(`lesson=${id}&part=${part}&model=`));
    for (let round = 0; round < 5; round++) {
      await click(page, key('play'));
      await page.clock.runFor(60000);
      await says(page, key('play'), 'Play');
      await page.waitForSelector('#task.solved, [data-key=hint]');
      assert.equal(await page.locator('.verdict.other').count(), 0, page.url());
      if (await page.locator(key('restart')).count()) await click(page, key('restart'));
    }
  }
}));

test('nothing moves for a reader who prefers reduced motion', () => visit(browser, `${FILE}#model=handover`, async page => {
  await page.evaluate(() => (Element.prototype.animate = () => console.error('an animation')));
  await click(page, step('ExportDir(r0, /a, r1)'));
  await click(page, '.letter');
  await says(page, '.scene', 'Step 2');
}));

for (const [address, first, enter] of [
  ['model=cancel', step('ExportDir(r0, /a, r1)'), page => page.fill('#goal', 'r1 aborted')],
  ['lesson=two-phase-commit', step('manager1: Prepare'), page => page.selectOption('#goal', 'AllCommitted holds')],
]) {
  test(`a teacher sets an exercise with a link, from #${address}`, () => visit(browser, `${FILE}#${address}`, async page => {
    await click(page, first);
    await click(page, key('menu'));
    await enter(page);
    await page.fill('#wording', 'Do <b>this</b> & that; 100%');
    await click(page, key('exercise'));
    await says(page, '.sheet', 'steps away');
    const steps = Number(/(\d+) steps away/.exec(await page.textContent('.sheet'))[1]);
    await visit(browser, await page.inputValue('.sheet [readonly]'), async student => {
      await says(student, '#task', 'Do <b>this</b> & that; 100%');
      await solve(student, click, { steps });
      await student.reload();
      await says(student, '#task.solved', `Done in ${steps} steps`);
    });
  }));
}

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

const said = page => page.locator('#said > p').allTextContents();

test('a screen reader is told each step with its number, and each hint and verdict', () => visit(browser, `${FILE}#lesson=two-phase-commit`, async page => {
  for (const title of ['manager1: Prepare', 'manager2: Prepare', 'coordinator receives Prepared from manager1', 'coordinator receives Prepared from manager2']) await click(page, step(title));
  await click(page, key('hint'));
  await says(page, '#said', '3 steps to go');
  assert.match((await said(page))[0], /^Step 4 From manager2 to coordinator: Prepared\. prepared gains manager2/);
  await page.getByRole('button', { name: 'Abort' }).click();
  await says(page, '#said', 'You can no longer reach the goal');
  await click(page, key('undo'));
  await solve(page, click, { steps: 3 });
  assert.match((await said(page)).join('\n'), /^Step 7 .*\nDone in 7 steps.*\nThe coordinator could commit only[^\n]*$/);
}));

test('Page Up and Page Down step through a run', () => visit(browser, `${FILE}#model=cancel&steps=ExportDir(r0,/a,r1);HandleExportDiscover(r1,r0)`, async page => {
  await page.waitForURL(/at=2$/);
  await page.keyboard.press('PageUp');
  await page.waitForURL(/at=1$/);
  await page.keyboard.press('PageDown');
  await page.waitForURL(/at=2$/);
}));

test('in free play, Raft elects a new leader after a crash of the first', () => visit(browser, `${FILE}#lesson=free`, async page => {
  const elect = async (server, voter, term) => {
    for (const title of [`${server}: timeout election`, `${voter} receives RequestVote(${term}) from ${server}`, `${server} receives Vote(${term}) from ${voter}`]) await click(page, step(title));
    await says(page, `[data-node=${server}]`, 'LEADER');
  };
  await page.selectOption(key('model'), 'raft-election (elections=2, restarts=1, servers=2)');
  await elect('server1', 'server2', 1);
  for (const title of ['server2 receives Heartbeat(1) from server1', 'server1 crashes', 'server1 restarts']) await click(page, step(title));
  await elect('server2', 'server1', 2);
}));
