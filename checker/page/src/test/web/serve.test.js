/** Tests the page of `tern serve`, which fetches the steps of a protocol on demand. */
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test, { after } from 'node:test';
import { click, key, launch, says, step, visit } from './browser.js';
import { cwd, serving, tern } from './command.js';

const browser = await launch();
after(() => browser.close());

const options = { timeout: 300000 };

/** Searches for a violation, which must exist. */
const explore = words => tern(`explore --until first ${words}`, 1);

/** Starts a server, and passes a tab with its page to `use`. */
const served = (words, use) => serving(words, address => visit(browser, address, use));

/** Takes steps, and waits for each to be shown. */
async function take(page, ...titles) {
  for (const title of titles) {
    const at = Number(/&at=(\d+)/.exec(page.url())?.[1] ?? 0);
    await click(page, step(title));
    await says(page, '.scene', new RegExp(`Step ${at + 1}\\s`));
  }
}

test('Raft with three elections and two commands: step, reload, branch and search', options, () => served('raft-log --set elections=3 --set entries=2 --set sends=50', async page => {
  await take(page, 's1: Time out', 's2 receives RequestVote(1, 0, 0) from s1', 's1 receives Vote(1) from s2', 's1: Add an entry',
    's1: Send log to s2', 's2 receives Append(1, <<1>>) from s1',
    's2: Time out', 's3 receives RequestVote(2, 1, 1) from s2', 's2 receives Vote(2) from s3', 's2: Add an entry',
    's2: Send log to s3', 's3 receives Append(2, <<1, 2>>) from s2', 's2 receives Appended(2, 2) from s3',
    's3: Time out', 's2 receives RequestVote(3, 2, 2) from s3', 's3 receives Vote(3) from s2');
  await page.reload();
  await says(page, '[data-node="s3"]', /leader/i);
  await says(page, '.truth .met', 'Committed');
  assert.equal(await page.locator('[data-take$="Time out"]').count(), 0);
  await click(page, key('h12'));
  await take(page, 's3: Time out');
  await says(page, '[data-node="s3"]', /candidate/i);
  await says(page, '.truth .open', 'Committed');
  await page.selectOption(key('situation'), 'Committed holds');
  await click(page, key('here'));
  await says(page, '.verdict', '1 step, and there is no shorter path');
  await says(page, '.truth .met', 'Committed');
}));

writeFileSync(join(cwd, 'Counter.java'), `import java.util.List;
import tern.checker.engine.Step;
import tern.harness.*;

public record Counter(boolean hangs) implements StateMachine<Integer, String> {
  public Counter() { this(false); }
  public Integer initial() { return 0; }
  public List<Step<Integer, String>> steps(Integer n) {
    while (hangs && n == 1002) java.util.concurrent.locks.LockSupport.park();
    return List.of(new Step<>("Up", n + 1), new Step<>("Down", n - 1), new Step<>("Jump", n == 2 ? 1002 : 0));
  }
  public List<Property<Integer>> properties() { return List.of(Property.always("Small", n -> n < 2)); }
}`);

test('a counterexample can be left by another step, even after a call has hung', options, async () => {
  explore('Counter.java --format ndjson --output trace.ndjson');
  await served('trace.ndjson --set hangs=true', async page => {
    await says(page, '.ending', 'Small does not hold');
    await says(page, 'header', /Tern\s*Counter/);
    await click(page, step('Jump'));
    await says(page, '.notice', /has not returned.*Counter.java:9/);
    await click(page, key('back'));
    await take(page, 'Down', 'Down');
    assert.match(page.url(), /steps=Up;Down;Down&/);
    assert.equal(await page.locator('.ending, .notice').count(), 0);
  });
});

test('a spec with infinitely many states, and a choice of initial ones', options, () => {
  writeFileSync(join(cwd, 'Grow.tla'), "---- MODULE Grow ----\nEXTENDS Naturals\nVARIABLE n\nInit == n \\in {1, 5}\nDouble == n' = 2 * n\nInc == n' = n + 1\nNext == Double \\/ Inc\nSafe == n # 11\n====\n");
  writeFileSync(join(cwd, 'Grow.cfg'), 'INIT Init NEXT Next INVARIANT Safe');
  explore('Grow.tla --format itf --output grow.json');
  return served('grow.json', async page => {
    await says(page, '.ending', 'Safe does not hold');
    await click(page, key('back'));
    await take(page, 'Double', 'Double');
    await says(page, '.fields', '40');
    await click(page, key('find'));
    await says(page, '.verdict', '3 steps, and there is no shorter path');
  });
});
