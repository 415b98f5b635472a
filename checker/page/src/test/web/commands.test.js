/** Tests the pages that commands create or serve. */
import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import test, { after } from 'node:test';
import { click, key, launch, says, step, visit } from './browser.js';
import { home, text } from './built.js';

const browser = await launch();
const cwd = mkdtempSync(join(tmpdir(), 'tern-'));
after(() => browser.close());
after(() => rmSync(cwd, { recursive: true }));

/** An environment in which Tern prints as on a terminal and does not open a real browser. Its commands end before the optimising compiler pays off. */
const env = { TERN: home('checker/tern'), ...process.env, TERN_OPTS: '-Dtern.paper=100 -XX:TieredStopAtLevel=1', BROWSER: 'true' };

function tern(words, expected) {
  const { stdout, stderr } = spawnSync('bash', ['-c', `"$TERN" ${words}`], { cwd, env, encoding: 'utf8' });
  assert.match(stdout + stderr, expected);
  return expected.exec(stdout + stderr)[1];
}

const opened = words => tern(words, /The page is at (\S+)/);
const hinted = words => opened(tern(words, /in a browser:\n {2}\/.*?\/checker\/tern (.*)/));

test('the line of check opens its counterexample, to step back, branch and reopen', () => visit(browser, hinted('check cancel --protocol seed'), async page => {
  await says(page, '.ending', 'r1 crashed');
  await page.keyboard.press('ArrowLeft');
  await click(page, step('HandleMdsMap(r0, 1)'));
  await visit(browser, page.url(), other => says(other, '.scene', /Step 7\s+From the monitor to r0/));
  await page.goBack();
  await click(page, key('on'));
  await says(page, '.ending', 'r1 crashed');
}));

test('so do the lines of the other commands', async () => {
  writeFileSync(join(cwd, 'a trace'), text('spec/findings/unknown-cancel.ndjson'));
  for (const [words, seen] of [
    ['replay "a trace"', 'r1 crashed'],
    ['explain "a trace" --format terminal --reduce', 'r1 crashed'],
    ['explore cancel --set MaxLocks=0', 'MaxLocks=0'],
    ['liveness handover --without channels', '∞'],
  ]) await visit(browser, hinted(words), page => says(page, 'main', seen));
});

test('a counterexample of a class shows its states and the violation', async () => {
  const address = hinted(`explore tern.examples.LeaseLock --set clients=2 --set lease=2 --class-path "${home('checker/examples/target/classes')}"`);
  await visit(browser, address, async page => {
    await says(page, '.ending', 'does not hold');
    assert.equal(await page.getByText('does not hold').count(), 1);
    await says(page, 'main h2', 'lease=2');
    await says(page, '.fields', 'client[');
    await click(page, key('h2'));
    await page.reload();
    await says(page, '.scene', 'Step 2 of');
    assert.equal(await page.locator('.broken, .ending').count(), 0);
  });
});

const MAZE = `"${home('checker/cli/src/test/java/org/example/Maze.java')}"`;

test('Find reaches a violation of a property of steps, and says when it has left out steps that throw', async () => {
  await visit(browser, opened(`page ${MAZE} --set seed=11`), async page => {
    await page.selectOption('#situation', 'Gentle fails');
    await click(page, key('find'));
    await says(page, '.ending', 'Gentle does not hold for the last step');
  });
  await visit(browser, opened(`page ${MAZE} --set seed=11 --steps "room: Go(0)~2"`), async page => {
    await page.selectOption('#situation', 'Safe fails');
    await click(page, key('here'));
    await says(page, '.verdict', /never happens from here.*left out the steps that throw/);
  });
});

test('buttons show what a step chooses', () => visit(browser, opened(`page ${MAZE} --set seed=3`), async page => {
  await says(page, step('Start 2'), /Start\s*room.* is 1/);
  await visit(browser, opened(`page ${MAZE} --set seed=11`), async other => {
    await says(other, step('room: Go(0)~2'), /chooses 5.*→ 5/);
    await click(other, step('room: Go(0)~2'));
    await says(other, key('h1'), 'chooses 5');
  });
}));

test('a served class with a lesson: branch, find a violation, and solve the lesson', { timeout: 300000 }, async () => {
  writeFileSync(join(cwd, 'mine.md'), '# <i>Mine</i>\n\n## Break it\n\n- goal: Consistent fails\n\nUse <img src=x> *now*.\n\n> Well done.\n');
  const server = spawn(env.TERN, 'serve two-phase-commit --set commitsOnMajority=true --lesson mine.md --port 0'.split(' '), { cwd, env });
  try {
    let printed = '';
    while (!/http\S+\n/.test(printed)) printed += await once(server.stdout, 'data');
    await visit(browser, /http\S+/.exec(printed)[0], async page => {
      assert.equal(await page.evaluate(() => document.getElementById('kernel')), null);
      await click(page, key('free'));
      await page.getByRole('button', { name: 'Refuse' }).first().click();
      await says(page, '[data-node="manager1"] .new', 'ABORTED');
      await click(page, key('back'));
      await page.getByRole('button', { name: 'Prepare' }).first().click();
      await says(page, '[aria-label="At coordinator"] .letter', /manager1.*Prepared/s);
      await click(page, key('here'));
      await says(page, '.lanes', 'coordinator');
      await says(page, '.ending', 'Consistent');
      await click(page, key('l0'));
      await says(page, '#lesson h2', '<i>Mine</i>');
      await says(page, '#task', 'Use <img src=x> now.');
      while (!await page.locator('#task.solved').count()) for (const it of [key('hint'), '.hint']) await click(page, it);
      await says(page, '#task', 'Well done.');
    });
  } finally {
    server.kill();
  }
});

test('--goal sets an exercise, for a model of Ceph and for a class', async () => {
  for (const [words, hint] of [
    [`cancel --steps 'ExportDir(r0, /a, r1)' --goal 'r1 aborted'`, '6 steps to go'],
    [`two-phase-commit --steps 'manager1: Prepare' --goal 'coordinator.phase = "COMMITTED"'`, '6 steps to go'],
  ]) {
    await visit(browser, opened(`page ${words}`), async page => {
      await click(page, key('hint'));
      await says(page, '.advice', hint);
    });
  }
});

test('a model of your own goes into the page and its address, whatever its name', async () => {
  writeFileSync(join(cwd, '<!--<script> & 5%.cfg'), text('spec/models/cancel.cfg'));
  writeFileSync(join(cwd, 'tern.html'), 'mine');
  await visit(browser, opened(`page '<!--<script> & 5%.cfg' --steps 'ExportDir(r0, /a, r1)'`), async page => {
    await says(page, '.scene', 'Step 1');
    await page.reload();
    assert.equal(await page.inputValue(key('model')), '<!--<script> & 5%.cfg');
  });
  assert.equal(readFileSync(join(cwd, 'tern.html'), 'utf8'), 'mine');
  tern('page cancel --steps "Halt(r0)"', /^tern: --steps: step 1, Halt\(r0\), is not enabled; .*\n$/);
});

for (const words of ['serve', 'serve cancel']) test(`tern ${words}: the page searches under its security policy`, { timeout: 300000 }, async () => {
  const server = spawn(env.TERN, [...words.split(' '), '--port', '0'], { env });
  try {
    const [address] = /http\S+/.exec(await once(server.stdout, 'data'));
    await visit(browser, `${address}#model=cancel`, async page => {
      await click(page, key('find'));
      await says(page, '.ending', 'r1 crashed');
    });
  } finally {
    server.kill();
  }
});

test('a run shows its servers live, and then its verdict', { timeout: 300000 }, async () => {
  const run = spawn(env.TERN, 'run --page --ranks 2 --clients 0 --files 20 --handovers 1 --kill 0'.split(' '), { env });
  try {
    const [address] = /http\S+/.exec(await once(run.stdout, 'data'));
    await visit(browser, address, async page => {
      await says(page, '[role=status]', 'All checks passed.');
      await says(page, '.boxes .r1', '/a');
    });
  } finally {
    run.kill();
  }
});
