package tern.cli.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.ceph.trace.format.EnabledRepairs;
import tern.checker.value.Value;
import tern.cli.command.ModelOptions;
import tern.support.UserError;
import tern.tla.trace.TraceHeader;

final class SavedModelTest {
  private static final ModelOptions MODELS = new ModelOptions();

  private static SavedModel choose(SortedMap<String, String> saved) {
    return SavedModel.choose(MODELS, "", Path.of("a.ckpt"), "", saved);
  }

  @Test
  void aBoundMissingFromACheckpointHasItsDefault() {
    var saved = SavedModel.identity(MODELS.choose("cancel"), Path.of("a.ckpt"), "");
    saved.computeIfPresent("constants", (_, lines) -> lines.replace("MaxPins=0\n", ""));
    assertTrue(choose(saved).current());
    saved.computeIfPresent("constants", (_, lines) -> lines.replace("MaxLocks=1\n", ""));
    var error = assertThrows(UserError.class, () -> choose(saved));
    assertEquals(
        "a.ckpt belongs to a different model: MaxLocks is 0 in the checkpoint, not 1;"
            + " resume with the original model and options",
        error.getMessage());
  }

  private static SortedMap<String, String> savedWith(String protocol, List<String> repairs) {
    var head = new TraceHeader(null, protocol, List.of(), new TreeMap<>(), null);
    var saved = SavedModel.identity(MODELS.choose("cancel", head), Path.of("a.ckpt"), "");
    var names = Value.set(repairs.stream().map(Value::of).toList());
    saved.computeIfPresent(
        "constants", (_, lines) -> lines.replaceFirst("Repairs=.*", "Repairs=" + names));
    return saved;
  }

  @Test
  @Tag("exhaustive")
  void aCheckpointOfEachEarlierSoundIsExploredAgainWithAllRepairs() {
    for (var former : EnabledRepairs.formerlySound()) {
      var model = choose(savedWith("sound", former));
      assertEquals("sound", model.chosen().protocol());
      assertFalse(model.current());
    }
  }

  @Test
  void aCheckpointWithOtherRepairsIsRefusedUnlessItSaysSound() {
    assertThrows(UserError.class, () -> choose(savedWith("seed", List.of("MatchCancel"))));
  }
}
