package tern.checker.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;
import tern.tla.UserError;

final class SavedModelTest {
  private static final ModelOptions MODELS = new ModelOptions();

  private static SavedModel choose(SortedMap<String, String> saved) {
    return SavedModel.choose(MODELS, "", Path.of("a.ckpt"), saved);
  }

  @Test
  void aBoundThatACheckpointDoesNotKnowHasItsDefault() {
    var saved = SavedModel.identity(MODELS.choose("cancel"));
    saved.computeIfPresent("constants", (_, lines) -> lines.replace("MaxPins=0\n", ""));
    assertTrue(choose(saved).current());
    saved.computeIfPresent("constants", (_, lines) -> lines.replace("MaxLocks=1\n", ""));
    var error = assertThrows(UserError.class, () -> choose(saved));
    assertEquals("a.ckpt is of another model: MaxLocks is 0 there, not 1", error.getMessage());
  }
}
