/** Tests that the page says how a trace or a task ends, and says it inside the window. */
import assert from 'node:assert/strict';
import { globSync, mkdtempSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import test, { after } from 'node:test';
import { click, drop, key, launch, says, visit } from './browser.js';
import { FILE, data } from './built.js';
import { cwd, tern } from './command.js';
import { shard } from './shard.js';

const browser = await launch();
after(() => browser.close());

/** Waits for a verdict or a notice with these words, whose beginning must be inside the window. */
async function shows(page, words) {
  const { y } = await page.locator('.ending, .outcome, .notice', { hasText: words }).first().boundingBox();
  assert.ok(y >= -1 && y < page.viewportSize().height, `${words} is at ${y}`);
}

const BROKEN = 'Flags.tla --config Careless.cfg';

for (const [words, verdict] of shard(9, [
  ['explore cancel --until first', /r1.*(crashed|abort)/],
  ['fuzz cancel --until first --random-seed 1', /crashed|abort|violated/],
  ['liveness crossing-for-ever', /RestReachable|Stuck forever/],
  ['explore Kv.java', /Short does not hold/],
  ['fuzz Kv.java --until first --random-seed 1', /Short does not hold/],
  ['liveness two-phase-commit --set managers=2 --set crashes=1', /does not hold/],
  [`explore ${BROKEN}`, /Few does not hold/],
  [`fuzz ${BROKEN} --until first --random-seed 1`, /Few does not hold/],
  ['explore Flags.tla', /(Served|NeverDown|NoDeadlock) does not hold/],
])) test(`the trace of ${words} says how it ends, and that it is cut short`, () => visit(browser, FILE, async page => {
  const output = join(mkdtempSync(join(cwd, 'output')), words.startsWith('fuzz') ? '' : 'trace.ndjson');
  tern(`${words} --output ${output}`, 1);
  const file = words.startsWith('fuzz') ? globSync(join(output, '*.ndjson'))[0] : output;
  const lines = readFileSync(file).toString().trim().split('\n');
  assert.doesNotMatch(lines[1], /"_1"/);
  assert.match(tern(`replay ${file}`), /✗|^X /m);
  await drop(page, lines.slice(0, -1).join('\n'));
  await shows(page, 'the trace is cut short');
  await drop(page, lines.join('\n'));
  await shows(page, verdict);
}));

test('the traces of other tools say how they end, and Back returns to the start', () => visit(browser, FILE, async page => {
  const states = `Error: The behavior up to this point is:\nState 1: <Initial predicate>\nx = "${'long '.repeat(400)}"\n\nState 2: <Up line 4, col 7 to line 4, col 9 of module M>\nx = "b"\n\n`;
  await page.getByText('Choose a file').scrollIntoViewIfNeeded();
  await drop(page, '{"tern":1,"model":"cluster-5-97-6"}\n{"action":"ExportDir"}');
  await shows(page, 'check it with tern validate');
  await drop(page, `Error: Invariant Mutex is violated.\n${states}`);
  await shows(page, /Mutex is violated. The trace may be cut short/);
  await page.keyboard.press('ArrowLeft');
  await click(page, '.long > summary');
  await page.goBack();
  await page.waitForSelector('.start');
  await drop(page, `Error: The first argument of Assert evaluated to FALSE; the second argument was:\n"too high"\n${states.replace(/long .*g /, 'a')}2 states generated\n`);
  await shows(page, /TLC reports: .*Assert.*"too high". These are/);
}));

test('a conclusion is shown only in the state that it describes', () => visit(browser, `${FILE}#lesson=owners&part=try`, async page => {
  for (let left = data.lessons.find(it => it.id === 'owners').parts.try.steps; left > 0; left--) {
    for (const it of [key('hint'), '[data-take].hint']) await click(page, it);
  }
  await says(page, '#task', 'is frozen at both');
  await click(page, '[data-take]');
  await says(page, '#task', 'the run has gone on since');
  assert.doesNotMatch(await page.textContent('#task'), /frozen at both/);

  await page.goto(`${FILE}#lesson=journal&part=break`);
  await click(page, '[data-take$="~unsaved"]');
  for (const action of ['HandleExportAck', 'ExportLoggedFinish', 'HandleExportFinish']) await click(page, `[data-take^="${action}("]`);
  await click(page, '.offer.protocol[data-take*="(r1"]');
  await says(page, '[data-node="r1"]', 'no claim to /a');

  await page.goto(`${FILE}#lesson=two-phase-commit&part=break`);
  await says(page, '#task', 'Leave both managers');
  await click(page, key('menu'));
  await says(page, '#goal', 'Leave both managers PREPARED forever');

  await page.goto(`${FILE}#lesson=free&model=cancel&rules=loss&steps=ExportDir(r0,/a,r1);HandleExportDiscover(r1,r0)~lost`);
  await click(page, key('loss'));
  await shows(page, 'The rule forbids the step.');
  const entries = await page.evaluate(() => history.length);
  await page.dblclick(key('find'));
  await shows(page, 'r1 crashed');
  assert.equal(await page.evaluate(() => history.length), entries + 1);
}));
