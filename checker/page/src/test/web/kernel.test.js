/** Checks that the kernel compiled to JavaScript behaves as it does on a JVM. */
import assert from 'node:assert/strict';
import test from 'node:test';
import { data, text } from './built.js';
import { shard } from './shard.js';

const kernel = new Function(`${text('checker/page/target/page/site/kernel-classes.js')}; return ternKernel;`)();
const ask = (name, ...args) => JSON.parse(kernel[name](...args));

test('it gives the answers that SameWordsTest has got on a JVM', () => {
  const asked = JSON.parse(text('checker/page/target/answers.json'));
  assert.ok(asked.length > 1000);
  for (const [name, args, answer] of asked) assert.deepEqual(ask(name, ...args), answer);
});

test('models of up to 3,000 states have the numbers of the manifest', () => {
  const models = JSON.parse(text('spec/models/manifest.json')).models.filter(it => it.seed?.distinct <= 3000);
  for (const { name, seed } of shard(3, models)) {
    ask('begin', data.models.find(it => it.name === name).config, '', '', '');
    assert.equal(ask('search', 'NoAssertionInv holds and NoAssertionInv fails', 4000).states, seed.distinct, name);
  }
  assert.ok(models.length > 50);
});

test('a network that keeps no promise makes no step throw', () => {
  for (const name of ['cancel', 'bystander', 'exporter-recovers']) {
    ask('begin', data.models.find(it => it.name === name).config, 'all', 'order loss duplication freeze warning journal', '');
    assert.equal(ask('search', 'NoAssertionInv holds and NoAssertionInv fails', 2000).problem, undefined, name);
  }
});
