/** Tests free play, addresses and dropped traces. */
import assert from 'node:assert/strict';
import test, { after } from 'node:test';
import { click, drop, key, launch, says, step, visit } from './browser.js';
import { FILE, text } from './built.js';

const browser = await launch();
after(() => browser.close());

test('a search completes words, keeps the run after a typo, finds, and stops', () => visit(browser, `${FILE}#model=cancel&steps=ExportDir(r0,/a,r1)`, async page => {
  await page.fill('#situation', 'r0 crashed');
  await page.keyboard.press('Enter');
  await says(page, '.find', 'Your run is still here');
  assert.match(page.url(), /at=1$/);
  await page.fill('#situation', 'r1 ab');
  for (const name of ['ArrowDown', 'Enter', 'Enter']) await page.keyboard.press(name);
  await says(page, '.ending', 'r1 crashed');
  await click(page, '.more summary');
  await says(page, '.more', 'handle_export_cancel');
  await page.selectOption(key('model'), 'detour-large');
  await page.fill('#situation', 'SingleWriterInv fails');
  await page.keyboard.press('Enter');
  await says(page, '.find', /… [1-9]/);
  await click(page, key('find'));
  await says(page, '.find', 'Stopped.');
}));

test('the network loses a message, or delivers it twice', () => visit(browser, `${FILE}#model=cancel&steps=ExportDir(r0,/a,r1)`, async page => {
  await page.uncheck(key('loss'));
  await page.uncheck(key('duplication'));
  await click(page, step('HandleExportDiscover(r1, r0)~again'));
  await click(page, step('HandleExportDiscover(r1, r0)~lost'));
  await page.reload();
  await says(page, '.scene', 'The network loses');
}));

test('an old address opens, and a wrong one says what is wrong', () => visit(browser, FILE, async page => {
  const steps = 'ExportDir(r0,/a,r1);RemoteWaiter(r0,/a);FindStaleExportFreeze(r0,/a);HandleExportCancel(r1,r0)~2';
  for (const [address, words] of [
    [`lesson=1&part=break&model=handover&repairs=unordered&steps=${steps}`, 'r1 crashed'],
    ['model=<i>none</i>', '“<i>none</i>”, which does not exist'],
    ['finding=kept-cap', 'This is marked-sessions, which has the same repair'],
    ['finding=unheard-recovery', 'unheard-recovery has been withdrawn'],
    ['lesson=gone', 'There is no lesson “gone”'],
    ['model=cancel&steps=ExportDir(r0,/a,r1);Halt(r0)', 'Step 2 of this address cannot be taken'],
    ['model=stopping-recovers&set=MaxEpochs=1&steps=PublishStopping(r1);HandleMdsMap(r1,1);ShutdownTrimDirfrag(r1,/);ShutdownPass(r1);PublishEpoch;PublishStopped(r1)', 'corrections of the model: newest-map'],
    ['model=cancel&repairs=Nothing', 'no repair “Nothing”'],
    ['model=cancel&set=MaxPinz=1', 'no such constant'],
    ['model=paxos&set=acceptors=9', '“paxos” with acceptors=9, which does not exist'],
    ['model=cancel&goal=r0+flies', 'This address cannot be opened'],
    ['trace=plain&at=2', 'Drop it here again'],
  ]) {
    await page.goto(`${FILE}#${address}`);
    await says(page, '[role=alert]', words);
  }
}));

test('an older trace shows the steps after a correction as unchecked', () => visit(browser, FILE, async page => {
  await drop(page, text('checker/cli/src/test/resources/released/cd61b71b/log/client-gather-run.ndjson'));
  await says(page, '[role=alert]', 'step 188 (unchecked): ');
  assert.equal(await page.locator('.notice .lines p').count(), 150);
  assert.match(page.url(), /at=38/);
}));

test('the numbers and names of Ceph’s lessons open the lessons that they opened in the released versions', () => visit(browser, FILE, async page => {
  const released = ['copy', 'ask', 'freeze', 'owners', 'bystanders', 'journal', 'deadlock', 'late', 'leaving', 'crash', 'real'];
  for (const [i, id] of released.entries()) {
    await page.goto(`${FILE}#lesson=${i + 1}&part=ask`);
    await page.waitForURL(new RegExp(`#lesson=${id}&part=predict&model=`));
  }
}));

test('an address of a task whose constants have changed since opens that task with the same steps', () => visit(browser, `${FILE}#lesson=copy&part=try&model=cancel&set=MaxLocks=0;MaxStops=0;MaxWaiters=0&repairs=all&steps=ExportDir(r0,/a,r1)&at=1`, async page => {
  await page.waitForURL(/MaxPins=2.*at=1$/);
  await says(page, '.scene', 'Step 1');
}));

test('addresses of the textbook’s earlier tasks open with their steps', () => visit(browser, FILE, async page => {
  for (const address of [
    'paxos&part=try&model=paxos&steps=acceptor1receivesPrepare(1)fromproposer1;proposer1receivesPromise(Vote(0,0))fromacceptor1',
    'paxos&part=break&model=paxos&set=skipsFirstPhase=true&steps=acceptor1receivesAccept(Vote(1,1))fromproposer1;proposer1receivesAcceptedfromacceptor1',
    'raft-election&part=predict&model=raft-election&set=elections=2;restarts=0&steps=server1:timeoutelection;server2:timeoutelection',
    'raft-election&part=break&model=raft-election&set=elections=2;restarts=0;servers=4&steps=server1:timeoutelection;server2:timeoutelection',
    'abd-register&part=try&model=abd-register&set=reads=1&steps=reader1:Read;writer:Write',
    'abd-register&part=predict&model=abd-register&steps=writer:Write;replica1receivesStore(1,1)fromwriter',
  ]) {
    await page.goto(`${FILE}#lesson=${address}`);
    await page.waitForURL(/at=2$/);
    await says(page, '#task', 'other settings than the task');
    assert.equal(await page.locator('.notice').count(), 0, address);
  }
}));

test('a search claims no more than it has covered', () => visit(browser, `${FILE}#model=abd-register&set=skipsWriteBack=true`, async page => {
  await click(page, key('find'));
  await says(page, '.find', 'A shorter path may lead');
  await page.selectOption(key('model'), 'handover');
  await click(page, key('find'));
  await says(page, '.find', 'No invariant is violated in this model');
  await page.uncheck(key('order'));
  assert.equal(await page.locator('.find .verdict').count(), 0);
}));

test('a dropped trace opens, and a damaged one leaves the run alone', () => visit(browser, FILE, async page => {
  await drop(page, Buffer.from('\uFEFF' + text('checker/cli/src/test/resources/released/cancel.tlc.txt'), 'utf16le'));
  await says(page, '.scene', 'Give up handing over /a');
  await drop(page, '{"tern": 1}\n{"action" "A"}');
  await says(page, '.notice', 'trace:2: the value that starts here is not valid JSON');
  assert.match(page.url(), /at=3$/);
  await drop(page, '{"states": [{"x": 1}, {"x": "<b>"}], "loop": 0}');
  await says(page, '.scene', 'x: "<b>" → 1');
  await says(page, '.shared .new', /x\s*1/);
  await says(page, '.scene', 'Steps 1 to 2 repeat forever');
  await page.goBack();
  await says(page, '.scene', 'Give up handing over /a');
}));

test('the traces that released tests and commands saved open, and a damaged or later one is refused', () => visit(browser, FILE, async page => {
  const released = name => text(`checker/cli/src/test/resources/released/${name}`);
  for (const name of ['3c3f7c36/page/actors.json', '3c3f7c36/page/simulation.json', '8bbea781/page/rpc.json', '8bbea781/page/raft.json']) {
    const { model, trace } = JSON.parse(released(name)).graph;
    await drop(page, '\uFEFF' + released(name).replaceAll('\n', '\r\n'));
    await says(page, '#stage h2', model);
    assert.ok((await page.locator('.talk').textContent()).replace(/\s+/g, ' ').includes(trace.headline.slice(2, 22)), name);
  }
  await drop(page, released('3c3f7c36/trace/actors.ndjson'));
  await says(page, '#stage h2', 'trace');
  await drop(page, released('8bbea781/page/rpc.json').slice(0, -50));
  await says(page, '.notice', 'damaged or incomplete');
  await drop(page, released('8bbea781/page/rpc.json').replace('"ternPage":1', '"ternPage":2'));
  await says(page, '.notice', 'A later release');
  await drop(page, released('8bbea781/steps/ceph.steps'));
  await says(page, '.notice', 'tern fuzz --replay');
}));

test('a trace that a later repair forbids opens whole', () => visit(browser, FILE, async page => {
  await drop(page, text('checker/cli/src/test/resources/released/client-back.ndjson'));
  await page.waitForURL(/at=26$/);
}));

test('an address of a released version opens unchanged', () => {
  const address = text('checker/cli/src/test/resources/released/cd61b71b/page/address.txt').trim();
  return visit(browser, FILE + address, async page => {
    await says(page, '.ending', 'r1 crashed');
    assert.equal(new URL(page.url()).hash, address);
  });
});

test('an address with all repairs opens whole although a later repair forbids a step', () => visit(browser, FILE, async page => {
  await drop(page, text('checker/cli/src/test/resources/released/client-back.ndjson'));
  await page.waitForURL(/at=26$/);
  const address = page.url();
  await page.goto(address.replace(/repairs=[^&]*/, 'repairs=all'));
  await says(page, '.notice', 'an earlier version');
  assert.equal(page.url(), address);
}));

test('a browser without workers is told so', () => visit(browser, `${FILE}#lesson=free`, async page => {
  await page.evaluate(() => delete window.Worker);
  await click(page, key('find'));
  await says(page, '.find', 'Everything else works');
}));
