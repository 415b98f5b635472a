/** Plays every lesson at random, and holds what the page says against an evaluation of the run outside the page. */
import assert from 'node:assert/strict';
import test, { after } from 'node:test';
import { gunzipSync } from 'node:zlib';
import { launch, visit } from './browser.js';
import { FILE, data, text } from './built.js';

const SEED = Number(process.env.TESTS_SEED ?? 1);
const MOVES = 24;

const browser = await launch();
after(() => browser.close());

const kernel = new Function(`${text('checker/page/target/page/site/kernel-classes.js')}; return ternKernel;`)();
const ask = (name, ...args) => JSON.parse(kernel[name](...args) || '{}');
const tight = step => step.replace(/\s/g, '');

let seed = SEED;
const random = bound => (seed = (seed * 48271) % 2147483647) % bound;

/** Returns for the start and after each step whether a task's goal holds, by Ceph's kernel. */
function truthsByKernel(task, steps) {
  ask('begin', `${data.models.find(it => it.name === task.model).config}\n${task.set}`, task.repairs, task.rules, '');
  steps.forEach(step => assert.equal(ask('take', step).problem, undefined));
  return [...steps, ''].map((_, at) => ask('holds', task.goal, at).holds);
}

/** Returns a function like `truthsByKernel` for a packed graph. */
function truthsByGraph(packed) {
  const graph = JSON.parse(gunzipSync(Buffer.from(packed.packed, 'base64')));
  const last = graph.targets.map(() => 0);
  const rest = graph.targets.map(it => it.values());
  const next = graph.states.map(row => new Map(row.slice(1).map(it => [tight(graph.actions[it].title), last[it] += rest[it].next().value])));
  return (task, steps) => steps.reduce((states, step) => [...states, next[states.at(-1)].get(step)], [0])
    .map(state => graph.facts[graph.states[state][0]].goals[graph.goals.indexOf(task.goal)]);
}

/** Runs in the page, and clicks the nth of some controls, if there are any. */
function press([selector, n]) {
  const all = document.querySelectorAll(selector);
  all[n % all.length]?.click();
}

/** Makes a random move. Most follow a hint, so that the goal is often reached. */
async function move(page) {
  const kind = random(20);
  if (kind === 0) return page.reload();
  if (kind < 12 && await page.locator('[data-key=hint]').count()) {
    await page.evaluate(press, ['[data-key=hint]', 0]);
    await page.waitForSelector('[data-take].hint, .verdict.other, .advice:has-text("limit")');
    return page.evaluate(press, ['[data-take].hint', 0]);
  }
  const selector = ['[data-key=restart]', '.row-step', '[data-key=back]', '[data-key=on]', '[data-key=restart]', '[data-take]', '[data-take]', '[data-take]'][kind % 8];
  return page.evaluate(press, [selector, random(1000)]);
}

test(`every lesson, with the seed ${SEED}`, () => visit(browser, FILE, async page => {
  const met = new Set();
  for (const lesson of data.lessons) {
    const part = ['try', 'break'][random(2)];
    const task = lesson.parts[part];
    const packed = data.graphs.find(it => it.model === task.model && it.set === task.set);
    const truths = packed ? truthsByGraph(packed) : truthsByKernel;
    await page.goto(`${FILE}#lesson=${lesson.id}&part=${part}`);
    await page.waitForURL(new RegExp(`lesson=${lesson.id}&part=${part}&model=`));
    let wasSolved = false;
    for (let i = 0; i < MOVES; i++) {
      await move(page);
      await page.waitForSelector('#task');
      const [hash, said, marks, notices] = await page.evaluate(() => [location.hash, ...['#task', '.parts [aria-current]', '.notice'].map(it => document.querySelector(it)?.innerText)]);
      const words = new URLSearchParams(hash.slice(1));
      const steps = words.get('steps')?.split(';') ?? [];
      const at = Number(words.get('at'));
      const begin = task.begin.length;
      const isPrepared = task.begin.every((step, n) => tight(step) === steps[n]);
      const reached = isPrepared ? truths(task, steps.slice(0, at)).indexOf(true, begin) : -1;
      wasSolved ||= reached >= 0;
      const expected = !isPrepared ? 'lacks the steps' : at < begin ? `begins after step ${begin}` : reached < 0 ? undefined : ` in ${reached - begin} step`;
      assert.equal(/lacks the steps|begins after step \d+|(?<=Done|broke it) in \d+ step/.exec(said)?.[0], expected, hash);
      assert.equal(marks.includes('✓'), wasSolved, hash);
      assert.equal(notices, undefined, hash);
      met.add(expected?.replace(/\d+/, ''));
    }
  }
  assert.equal(met.size, 4, 'some kind of verdict never arose');
}));
