/** Writes each kind of file that Tern can write, and drops it onto the page, whole and cut short. */
import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import test, { after } from 'node:test';
import { drop, key, launch, visit } from './browser.js';
import { FILE } from './built.js';
import { cwd, read, tern } from './command.js';
import { shard } from './shard.js';

const browser = await launch();
after(() => browser.close());

/** The files that the page opens, and a pattern of its sentence for the others, which names the file or the command to take. */
const TRACE = /\.(ndjson|json|html)$/;
const ADVICE = /take the \.ndjson file|tern fuzz --replay/;

/** Drops a file onto the start screen, and returns whether it has opened, and any notice. */
async function dropped(page, bytes) {
  await page.evaluate(() => (location.hash = '#'));
  await page.waitForSelector('.start');
  await page.evaluate(it => document.querySelector(it)?.click(), key('close'));
  await drop(page, bytes);
  await page.waitForSelector('#stage, .notice', { timeout: 25000 });
  return page.evaluate(() => [Boolean(document.querySelector('.row-step')), document.querySelector('.notice')?.innerText ?? '']);
}

for (const model of shard(2, ['cancel', 'paxos --set skipsFirstPhase=true', 'Kv.java', 'Flags.tla'])) {
  test(`the files of ${model}`, () => {
    const name = /\w+/.exec(model)[0];
    const isCeph = model === 'cancel';
    tern(`fuzz ${model} --until first --random-seed 1 --output ${name}`, 1);
    tern(`explore ${model} --until first --output ${name}/trace.ndjson`, 1);
    for (const extension of ['itf.json', 'html', 'mmd', 'txt', ...(isCeph ? ['tla', 'log --format shiviz'] : [])]) {
      tern(`explain ${name}/trace.ndjson --output ${name}/trace.${extension}`);
    }
    if (isCeph) tern(`fuzz ${model} --network loss --until first --random-seed 1 --output ${name}`, 1);
    tern(`page ${name}/trace.ndjson --output ${name}/page.html`);
    assert.match(tern(`explain ${name}/trace.html`, 2), /^tern: .* is a page; open it in a browser.*\n$/);
    assert.match(tern(`page ${name}/trace.txt`, 2), ADVICE);
    return visit(browser, FILE, async page => {
      for (const file of readdirSync(join(cwd, name))) {
        const bytes = read(join(name, file));
        const [opens, notice] = await dropped(page, bytes);
        assert.equal(opens, TRACE.test(file), `${file}: ${notice}`);
        if (!opens) assert.match(notice, ADVICE, file);
        const [, complaint] = await dropped(page, bytes.subarray(0, bytes.length * 0.6));
        assert.notEqual(complaint || await page.locator('.outcome, .ending').count(), 0, `${file}, cut short`);
      }
    });
  });
}
