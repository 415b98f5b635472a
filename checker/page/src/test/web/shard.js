/** Shards the cases of a slow browser test, as `@Sharded` does in Java. */
import assert from 'node:assert/strict';
import { randomInt } from 'node:crypto';

/** Returns all cases, or with `-Dtests.sharded=true`, as in CI, a random one of `count` shards. */
export function shard(count, cases) {
  assert.ok(cases.length >= count, 'a shard would be empty');
  if (process.env.TESTS_SHARDED !== 'true') return cases;
  const chosen = randomInt(count);
  console.log(`Running only shard ${chosen + 1} of ${count} of a test with ${cases.length} cases.`);
  return cases.filter((_, index) => index % count === chosen);
}
