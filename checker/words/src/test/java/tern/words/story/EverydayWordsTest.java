package tern.words.story;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.Collections;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import tern.checker.value.Value;
import tern.kernel.journal.Entry;
import tern.words.codec.Anatomy;
import tern.words.situation.SituationMessage;

/// Nothing of the protocol is without everyday words, and no words are left over.
final class EverydayWordsTest {
  @Test
  void everyActionHasACaptionThatNamesOnlyItsParameters() {
    assertEquals(
        new TreeSet<>(Actions.all().stream().map(Actions.Action::name).toList()),
        new TreeSet<>(Captions.known()));
    for (var action : Actions.all()) {
      var call =
          Actions.call(action.name(), Collections.nCopies(action.parameters().size(), Value.of(1)));
      assertFalse(
          List.of(
                  Captions.label(call),
                  Captions.sentence(call, false),
                  Captions.sentence(call, true))
              .contains(""),
          action.name());
    }
  }

  @Test
  void everyMessageAndJournalEntrySpeaks() {
    var names = new TreeSet<>(SituationMessage.names());
    Anatomy.alternatives(Entry.class).forEach(type -> names.add(type.getSimpleName()));
    assertEquals(names, new TreeSet<>(Speech.known()));
  }
}
