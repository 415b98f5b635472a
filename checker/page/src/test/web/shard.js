/** Shards the cases of a slow browser test, as `@Sharded` does in Java. */
import { randomInt } from 'node:crypto';

/** Returns all cases, or with `-Dtests.sharded=true`, as in CI, a random one of `count` shards. */
export function shard(count, cases) {
  if (process.env.TESTS_SHARDED !== 'true') return cases;
  const chosen = randomInt(count);
  return cases.filter((_, index) => index % count === chosen);
}
