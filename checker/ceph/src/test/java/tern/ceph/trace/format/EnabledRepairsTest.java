package tern.ceph.trace.format;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tern.kernel.Repair;

final class EnabledRepairsTest {
  private static void assertLabelled(EnumSet<Repair> repairs, String word, String words) {
    assertEquals(
        List.of(word, words),
        List.of(EnabledRepairs.of(repairs).word(), EnabledRepairs.of(repairs).words()));
  }

  @Test
  void repairsOfReefAreLabelledAsSuch() {
    var one = EnumSet.of(Repair.MatchCancel);
    assertEquals(
        List.of(
            "reef+MatchCancel: variant reef with MatchCancel",
            "reef+all: variant reef with all repairs",
            "reef+all-MatchCancel: variant reef with all repairs but MatchCancel"),
        Stream.of(one, EnumSet.allOf(Repair.class), EnumSet.complementOf(one))
            .map(repairs -> new EnabledRepairs(repairs, true))
            .map(it -> it.word() + ": " + it.words())
            .toList());
  }

  @Test
  void aLabelListsTheEnabledOrTheDisabledRepairsWhicheverAreFewer() {
    assertLabelled(EnumSet.noneOf(Repair.class), "seed", "variant seed");
    assertLabelled(EnumSet.allOf(Repair.class), "sound", "variant sound");
    assertLabelled(
        EnumSet.of(Repair.MatchCancel, Repair.ForgetStopped),
        "seed+MatchCancel+ForgetStopped",
        "variant seed with MatchCancel, ForgetStopped");
    assertLabelled(
        EnumSet.complementOf(EnumSet.of(Repair.MatchCancel)),
        "sound-MatchCancel",
        "all repairs but MatchCancel");
  }
}
