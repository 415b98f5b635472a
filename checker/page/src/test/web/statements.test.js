/** Tests that each verdict, notice and mark is true of the run and the protocol that the page shows. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test, { after } from 'node:test';
import { click, drop, key, launch, says, step, visit } from './browser.js';
import { FILE, data, home, text } from './built.js';
import { cwd, pageOf, read, serving, tern } from './command.js';

const browser = await launch();
after(() => browser.close());

const count = (page, selector) => page.locator(selector).count();

async function menu(page, label) {
  await click(page, key('menu'));
  await page.getByLabel(label).check();
  await page.keyboard.press('Escape');
}

async function followHints(page, steps) {
  for (let i = 0; i < steps; i++) for (const it of [key('hint'), '[data-take].hint']) await click(page, it);
}

test('a run without the prepared steps does not solve a task', () => visit(browser, `${FILE}#lesson=journal`, async page => {
  await click(page, key('h2'));
  await says(page, '#task', 'The task begins after step 15');
  await click(page, '.letter[data-take]');
  await says(page, '#task', 'lacks the steps that the task has prepared');
  assert.equal(await count(page, `#task.solved, ${key('hint')}`), 0);
  await says(page, key('l10'), '0 of 3 done');
}));

test('a search of a spec finds its deadlock, and names the properties that it has not checked', async () => {
  await visit(browser, pageOf('Flags.tla'), async page => {
    await click(page, key('find'));
    await says(page, '.ending', 'NoDeadlock does not hold');
  });
  writeFileSync(join(cwd, 'Ends.cfg'), `${read('Flags.cfg')}CHECK_DEADLOCK FALSE\n`);
  await visit(browser, pageOf('Flags.tla --config Ends.cfg'), async page => {
    await click(page, key('find'));
    await says(page, '.find', /No invariant is violated.*Not checked: Served, NeverDown/);
  });
});

test('a served step that throws is the failing one, gets its vote, and another server is noticed', () => serving('Store.java', (address, stop) => visit(browser, address, async page => {
  await click(page, key('find'));
  await says(page, '.ending', 'IllegalStateException: second write to the key');
  await says(page, '.scene', /Step 2.*It throws/s);
  await click(page, key('back'));
  assert.equal(await count(page, '.ending'), 0);
  await page.goto(`${address}#lesson=free`);
  await page.reload();
  await menu(page, 'before each step');
  for (const it of [step('store receives Put from client2'), key('reveal')]) await click(page, it);
  await says(page, '.verdict', 'Store changes its state but sends nothing');
  await stop();
  page.removeAllListeners('console'); // the browser logs the refused request
  await serving('Kv.java', async () => {
    await click(page, key('find'));
    await says(page, '.find', 'Another server answers');
  }, new URL(address).port);
})));

test('a false Assert and an error are shown at their actions', () => serving('Guarded.tla', address => visit(browser, address, async page => {
  await click(page, step('Down'));
  await says(page, '.moves', 'any other steps are unknown');
  await click(page, '[data-take]');
  await says(page, '.ending', /Head.*empty sequence/);
  await click(page, key('restart'));
  await click(page, key('find'));
  await says(page, '.scene', /Step 2.*(Up|Pop).*It throws/s);
  await click(page, key('restart'));
  await click(page, step('Up'));
  await says(page, '.moves', 'any other steps are unknown');
  await click(page, '[data-take]');
  await says(page, '.ending', 'too high');
})));

test('the traces of failed tests say what has failed, and at which step', () => {
  const java = join(/^java +\S+ in (.*)$/m.exec(tern('version'))[1], 'bin/java');
  const classes = ['engine', 'tla'].map(it => home(`checker/${it}/target/classes`));
  execFileSync(java, ['-XX:TieredStopAtLevel=1', '-cp', [...classes, home('checker/target/lib/*')].join(':'), 'Failures.java'], { cwd });
  const saved = name => read(join(name, readdirSync(join(cwd, name))[0]));
  return visit(browser, FILE, async page => {
    await drop(page, saved('diverges'));
    await says(page, '.ending h3', 'Converged does not hold after 4 steps');
    await says(page, '.scene', /From primary to backup:\s*1/);
    await drop(page, saved('throws'));
    await says(page, '.scene', 'It throws an exception');
    await drop(page, saved('differs'));
    await says(page, '.ending h3', 'Step 3, Up, is allowed only by the class');
    await says(page, '.row-step.fails', /3.*Up/s);
  });
});

test('a map that gains its first entry is not called empty', () => visit(browser, pageOf('Kv.java'), async page => {
  await click(page, '[data-take]');
  assert.equal(await page.textContent('.reason'), 'latest[x0]: nothing → 0.');
}));

test('a vote says that something breaks only at the step that does', () => visit(browser, `${FILE}#lesson=journal&part=break`, async page => {
  await page.waitForSelector('.journal');
  await menu(page, 'before each step');
  for (const title of ['ImportLoggedStart(r1)~unsaved', 'HandleExportAck(r0, r1)', 'ExportLoggedFinish(r0)', 'Halt(r1)']) {
    for (const it of [step(title), key('reveal')]) await click(page, it);
    assert.equal((await page.textContent('.talk > .verdict')).includes('Something breaks'), title === 'Halt(r1)', title);
  }
  await page.goto(`${FILE}#model=cancel&rules=loss&steps=ExportDir(r0,/a,r1)`);
  await click(page, step('HandleExportDiscover(r1, r0)~lost'));
  await says(page, '.expect', 'lose it');
  await click(page, key('reveal'));
  await says(page, '.talk', /Something breaks.*Stuck forever/s);
}));

test('a dropped trace gets the verdict of tern explain', () => visit(browser, FILE, async page => {
  await drop(page, read('cut.ndjson'));
  await says(page, '.notice', tern('explain cut.ndjson', 2).replace(/.*violates/, 'violates').trim());
  await drop(page, text('checker/cli/src/test/resources/released/cancel.tlc.txt'));
  await says(page, '.notice', /TLC reports: Invariant NoAssertionInv is violated.*cannot confirm/);
  await drop(page, text('checker/examples/src/test/resources/shard/lost.out'));
  await says(page, '.outcome', /TLC reports: Invariant NoLostWrite is violated.*only the recorded steps/);
  tern('liveness handover --without channels --output loop.ndjson', 1);
  await drop(page, read('loop.ndjson'));
  await says(page, '.notice', 'With --without channels the trace violates ExportEndsProp');
  await drop(page, '{"tern":1,"model":"cancel","protocol":"reef","revision":8}\n{"action":"ExportDir"}');
  await says(page, `${key('protocol')}`, 'modelled on Ceph 18');
}));

test('an answer is in sight, and goes when its run does', () => visit(browser, `${FILE}#model=cancel&steps=PublishStopping(r1);HandleMdsMap(r0,1)`, async page => {
  await page.fill('#situation', 'r1 owns /a');
  await click(page, key('here'));
  await says(page, '.find', 'This never happens from here');
  const { y, height } = await page.locator('.find .verdict').boundingBox();
  assert.ok(y + height <= 801, 'the answer is below the window');
  await click(page, key('restart'));
  assert.equal(await count(page, '.find .verdict'), 0);
  await click(page, key('find'));
  await says(page, '.find', 'no shorter path');
  await page.uncheck(key('order'));
  await page.keyboard.press('ArrowLeft');
  await says(page, '.scene', /Step \d+ of/);
  assert.equal(await count(page, '.find .verdict'), 0);
  await page.goto(`${FILE}#model=cancel&rules=loss&steps=ExportDir(r0,/a,r1);HandleExportDiscover(r1,r0)~lost`);
  await page.check(key('loss'));
  await says(page, '.notice', 'your step 2 can no longer happen');
  await click(page, key('restart'));
  assert.equal(await count(page, '.notice'), 0);
}));

test('a search ends when the model changes', () => visit(browser, `${FILE}#model=detour-large`, async page => {
  await page.fill('#situation', 'SingleWriterInv fails');
  await click(page, key('find'));
  await says(page, key('find'), 'Stop');
  await page.selectOption(key('model'), 'handover');
  await says(page, key('find'), 'Find');
  assert.equal(await count(page, '.find .verdict'), 0);
}));

test('a dropped trace offers no link, and Back shows the one before', () => visit(browser, FILE, async page => {
  for (const name of ['first', 'second']) {
    await drop(page, `{"states": [{"x": 1}, {"x": "${name}"}]}`);
    await says(page, '.scene', name);
  }
  await page.goBack();
  await says(page, '.scene', 'first');
  await click(page, key('menu'));
  await says(page, '.sheet', 'A link cannot hold a dropped trace');
  assert.equal(await count(page, key('copy')), 0);
}));

/** Passes a function that opens an address in a new tab of one browser profile to `use`. */
async function inOneProfile(use) {
  const context = await browser.newContext({ reducedMotion: 'reduce' });
  try {
    await use(async address => {
      const page = await context.newPage();
      await page.goto(address);
      return page;
    });
  } finally {
    await context.close();
  }
}

test('two tabs keep each other’s marks, and Continue opens a part that is not done', () => inOneProfile(async tab => {
  const [first, second] = [await tab(`${FILE}#lesson=two-phase-commit`), await tab(`${FILE}#lesson=raft-election`)];
  await followHints(first, data.lessons[0].parts.try.steps);
  await followHints(second, data.lessons[2].parts.try.steps);
  const third = await tab(FILE);
  for (const lesson of ['l0', 'l2']) await says(third, key(lesson), '1 of 3 done');
  assert.match(await third.getAttribute(key('begin'), 'href'), /part=predict/);
}));

test('lessons of one name have their own marks, and only the first takes over those of 1.7', () => inOneProfile(async tab => {
  const [first, second] = ['Short fails', 'latest.x0 = 0'].map((goal, week) => {
    mkdirSync(join(cwd, `week${week}`));
    writeFileSync(join(cwd, `week${week}/lesson.md`), `# Keys\n\n## Try it\n\n- goal: ${goal}\n\nGo.\n\n## Break it\n\n- goal: ${goal}\n\nAgain.\n`);
    return pageOf(`Kv.java --lesson week${week}/lesson.md`, `week${week}.html`);
  });
  const page = await tab(FILE);
  await page.evaluate(() => localStorage.setItem('tern.done Kv', '["lesson break"]'));
  await page.goto(`${first}#lesson=lesson`);
  await followHints(page, 3);
  await says(page, key('l0'), '2 of 2 done');
  await says(await tab(second), key('l0'), '0 of 2 done');
}));

test('a wrong prediction says how to go on, and Show me outlasts other steps', () => visit(browser, `${FILE}#lesson=copy&part=predict`, async page => {
  await click(page, key('No, never'));
  await says(page, '#task', 'Choose the right answer to complete this part');
  for (let i = 0; i < 7; i++) await page.locator('[data-take]').last().click();
  await click(page, key('way'));
  assert.equal(await count(page, key('way')), 0);
}));

test('an exercise has its goal in words, and cards show caps', () => {
  assert.deepEqual(data.findings.filter(it => /Inv fails/.test(JSON.stringify(it.task.text))).map(it => it.id), []);
  return visit(browser, `${FILE}#finding=${data.findings.find(it => it.task.goal === 'CapsInv fails').id}`, async page => {
    await says(page, '#task', /CapsInv: \w+ \w+/);
    await says(page, '[data-node^=c] .fields', /caps\s*\/\w* from r\d/);
  });
});

test('large type stays large, keeps its buttons in sight, and outlasts a reload', () => visit(browser, `${FILE}#lesson=deadlock&part=break`, async page => {
  const size = () => page.locator('.node').first().evaluate(it => parseFloat(getComputedStyle(it).fontSize));
  const normal = await size();
  await menu(page, 'Large type');
  const large = await size();
  for (let left = data.lessons.find(it => it.id === 'deadlock').parts.break.steps; left > 0; left--) {
    await followHints(page, 1);
    assert.ok(await size() >= normal);
    const { y, height } = await page.locator('.controls').boundingBox();
    assert.ok(y + height <= 721, 'the buttons are cut off');
  }
  await click(page, key('restart'));
  assert.equal(await size(), large);
  await page.reload();
  assert.equal(await size(), large);
}, { viewport: { width: 1280, height: 720 } }));
