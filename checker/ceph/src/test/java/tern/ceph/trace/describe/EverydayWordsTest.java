package tern.ceph.trace.describe;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import tern.checker.value.Value;

/// Checks the placeholders in the everyday words of actions. The compiler checks that none is
/// missing.
final class EverydayWordsTest {
  @Test
  void everyActionHasACaptionThatNamesOnlyItsParameters() {
    for (var action : Actions.all()) {
      var call =
          Actions.call(
              action.name(),
              Collections.nCopies(Actions.parameters(action.name()).size(), Value.of(1)));
      assertFalse(
          List.of(
                  Actions.label(call),
                  Actions.plainly(call, Actions.Course.PROCEEDS),
                  Actions.plainly(call, Actions.Course.REFUSES))
              .contains(""),
          action.name());
    }
  }
}
