package tern.ceph.verify.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tern.ceph.codec.SmallModel;
import tern.support.UserError;

final class ShardTest {
  private static final List<Case> ALL =
      CaseList.of(
          SmallModel.SPEC, new CaseList.Wanted(List.of(), true, false, null, List.of(), List.of()));

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 7, 16})
  void shardsPartitionTheCasesEvenly(int count) {
    var shards =
        IntStream.rangeClosed(1, count).mapToObj(k -> new Shard(k, count).of(ALL)).toList();
    assertEquals(
        ALL.stream().map(Case::toString).sorted().toList(),
        shards.stream().flatMap(List::stream).map(Case::toString).sorted().toList());
    var costs =
        shards.stream()
            .mapToLong(it -> it.stream().mapToLong(Case::cost).sum())
            .summaryStatistics();
    assertTrue(costs.getMax() < 1.02 * costs.getMin(), costs.toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "3", "0/4", "5/4", "1/0", "-1/4", "a/b", "1/2/3", "1/99999999999"})
  void otherTextIsRefused(String text) {
    assertEquals(
        "--shard " + text + ": expected K/N with K from 1 to N, such as 3/16",
        assertThrows(UserError.class, () -> Shard.parse(text)).getMessage());
  }

  @Test
  void noShardIsEmpty() {
    assertEquals(
        "--shard 1/3: more shards than cases; use at most 2",
        assertThrows(UserError.class, () -> Shard.parse("1/3").of(ALL.subList(0, 2))).getMessage());
  }
}
