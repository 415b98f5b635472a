/** Follows a student from a failed test of an assignment to its page, with Maven and without Tern. */
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import test, { after } from 'node:test';
import { pathToFileURL } from 'node:url';
import { click, key, launch, says, visit } from './browser.js';
import { FILE, home } from './built.js';

const browser = await launch();
const cwd = mkdtempSync(join(tmpdir(), 'tern-'));
after(() => browser.close());
after(() => rmSync(cwd, { recursive: true }));

const tern = (...words) => execFileSync(process.env.TERN ?? home('checker/tern'), words, { cwd, encoding: 'utf8' });
const JAVA_HOME = /^java +\S+ in (.*)$/m.exec(tern('version'))[1];

/** Writes an assignment, edits its sources, and runs its tests. Checks the terminal's text, and returns the path of the page. */
function failedPage(name, edits, explanation) {
  const project = mkdtempSync(join(cwd, 'my project '));
  tern('assignment', name, project);
  for (const [file, from, to] of edits) {
    const path = join(project, 'src/main/java', name, file);
    assert.match(readFileSync(path, 'utf8'), from);
    writeFileSync(path, readFileSync(path, 'utf8').replace(from, to));
  }
  const { stdout, status } = spawnSync('mvn', ['-B', '-q', 'test'], { cwd: project, encoding: 'utf8', env: { ...process.env, JAVA_HOME } });
  assert.equal(status, 1, stdout);
  assert.ok(stdout.split('\n').length <= 40, stdout);
  assert.equal(stdout.split(explanation).length, 2, stdout);
  assert.doesNotMatch(stdout, /[\u0080-\uffff]/);
  return /in a browser:\n(.*\.html)$/m.exec(stdout)[1];
}

async function showsFailingStep(page, step, explanation) {
  await says(page, '.ending', explanation);
  await says(page, '.scene', step);
  await says(page, '.scene .failing', 'The failing step');
  await says(page, '.chart li:last-child .failing', 'fails');
}

test('the page ends with the step that breaks a rule, and the course opens both of its files', async () => {
  const explanation = 'must become a candidate';
  const file = failedPage('raft', [], explanation);
  await visit(browser, pathToFileURL(file).href, async page => {
    await showsFailingStep(page, /Step 1.*s1.*election/s, explanation);
    assert.equal(await page.getByText(explanation).count(), 1);
    await click(page, key('back'));
    assert.equal(await page.locator('.scene .failing, .ending').count(), 0);
  });
  for (const saved of [file, file.replace(/html$/, 'json')]) {
    await visit(browser, FILE, async page => {
      await page.setInputFiles('input[type=file]', saved);
      await showsFailingStep(page, /Step 1/, explanation);
    });
  }
});

const SENDS = ['Client.java', /\/\/ TODO: ask.*/, 'me.send(me.address(Rpc.SERVER), new Request(word));'];
const RECEIVES = /\/\/ TODO: execute.*/;

test('the page ends with the step that throws, and names the line', () => {
  const file = failedPage('rpc', [SENDS, ['Server.java', RECEIVES, 'java.util.List.of().getFirst();']], 'Your code throws');
  return visit(browser, pathToFileURL(file).href, page => showsFailingStep(page, /Step 2.*From client1 to server: Request/s, /NoSuchElementException.*Server\.java:\d+/s));
});

test('the page ends with the step that violates an invariant', () => {
  const file = failedPage('rpc', [SENDS, ['Server.java', RECEIVES, 'state = new State("aa");']], 'more often than');
  return visit(browser, pathToFileURL(file).href, page => showsFailingStep(page, /Step 2.*From client1 to server: Request/s, /more often than.*AtMostOnce/s));
});
