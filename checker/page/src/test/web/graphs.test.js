/** Tests the viewer on graphs that are written here: odd names, many nodes, and a very long trace. */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import test, { after } from 'node:test';
import { pathToFileURL } from 'node:url';
import { gzipSync } from 'node:zlib';
import { click, key, launch, says, visit } from './browser.js';
import { text } from './built.js';

const browser = await launch();
const directory = mkdtempSync(join(tmpdir(), 'tern-'));
after(() => browser.close());
after(() => rmSync(directory, { recursive: true }));

/** Writes a page with one graph, and returns its address. */
function pageOf(model, graph, more) {
  const packed = gzipSync(JSON.stringify({ start: 0, goals: [], letters: [], properties: [], ...graph })).toString('base64');
  const data = JSON.stringify({ title: model, graphs: [{ model, set: '', packed, ...more }] }).replaceAll('<', '\\u003c');
  const file = join(directory, 'page.html');
  writeFileSync(file, text('checker/page/target/page/viewer.html').replace(/(?<=id="data">)[^<]*/, () => data));
  return pathToFileURL(file).href;
}

const action = fields => ({ title: '', label: '', at: 0, kind: 'protocol', sets: [], removes: [], adds: [], ...fields });
const facts = (...violated) => ({ properties: [!violated.length], goals: [], violated });

test('names and values stay text, and twelve nodes fit on a phone', () => {
  const odd = '<img src=x> `a` "]\\ (*&#=%';
  const nodes = Array.from({ length: 12 }, (_, i) => ({ name: `${odd}${i}` }));
  const address = pageOf(odd, {
    nodes,
    letters: [{ from: 0, to: 1, text: odd }],
    actions: [action({ adds: [0] }), action({ title: `${odd})`, label: odd, at: 1, letter: 0, removes: [0], sets: [[1, odd, odd]] })],
    properties: [{ name: odd, kind: 'always' }],
    facts: [facts(), facts(odd)],
    states: [[0, 1, 1], [1]],
  }, { whole: true });
  return visit(browser, address, async page => {
    await says(page, '.truth', odd);
    await click(page, '.letter');
    await page.reload();
    for (const selector of ['h1', '.ending', '.fields .new', '.reason', '.row-step']) await says(page, selector, odd);
    assert.equal(await page.locator('img').count(), 0);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);
  }, { viewport: { width: 390, height: 844 }, reducedMotion: 'no-preference' });
});

test('a list is a row of cells, an enum constant a badge, and an unbalanced text stays as it is', () => visit(browser, pageOf('Values', {
  nodes: [{ name: 'server' }],
  actions: [action({ sets: Object.entries({ role: 'LEADER', log: '<<Entry(term=1, by={a, b}), Entry(term=3, by={})>>', cut: '<<1, 2…' }).map(it => [0, ...it]) })],
  facts: [facts()],
  states: [[0]],
}, { whole: true }), async page => {
  await says(page, '.badge', 'LEADER');
  assert.deepEqual(await page.locator('.cell').allInnerTexts(), ['1 · {a, b}', '3 · none']);
  await says(page, '.keys', 'term · by');
  await says(page, '.fields', '<<1, 2…');
}));

test('a trace of 50,000 steps opens at its end, and shows any step', () => {
  const steps = 50000;
  const address = pageOf('Counter', {
    nodes: [{ name: 'counter' }],
    actions: Array.from({ length: steps + 1 }, (_, n) => action({ title: 'Add', label: 'Add', sets: [[0, 'n', `=${n}=`]] })),
    facts: [{ ...facts(), partial: true }, facts('Small does not hold')],
    states: Array.from({ length: steps + 1 }, (_, n) => (n < steps ? [0, n + 1, 1] : [1])),
  }, { whole: false, trace: { headline: 'A headline', lines: [], loop: -1 } });
  return visit(browser, address, async page => {
    await says(page, '.ending', 'Small does not hold');
    await page.fill(key('slider'), '12345');
    await says(page, '.fields .new', '=12345=');
    await click(page, '[data-take]');
    await page.reload();
    await says(page, '.row-step[aria-current]', '12346');
    assert.ok(await page.locator('.row-step').count() <= 150);
  });
});

/** Returns the address of a graph in which a node can retry forever, and no state is bad. */
const retrying = claim => pageOf('Retry', {
  nodes: [{ name: 'client' }],
  actions: [action({}), action({ title: 'Ask', label: 'Ask' }), action({ title: 'Retry', label: 'Retry' })],
  properties: [{ name: 'Answered', kind: 'eventually', ...claim }],
  facts: [facts()],
  states: [[0, 1, 1], [0, 2, 0]],
}, { whole: true });

test('the search for any violation finds a liveness violation', () => visit(browser, retrying({ verdict: 'violated', counterexample: { steps: ['Ask', 'Retry'], loop: 1 } }), async page => {
  await click(page, key('find'));
  await says(page, '.find .verdict', 'Answered can be put off forever, as this run shows.');
  await says(page, 'main', '∞');
  await click(page, key('here'));
  await says(page, '.find .verdict', 'No invariant is violated from here');
  await says(page, 'main', 'Answered can be put off forever.');
}));

test('the search for any violation says when liveness is undecided', () => visit(browser, retrying({}), async page => {
  await click(page, key('find'));
  await says(page, '.find .verdict', 'Not checked: Answered.');
}));
