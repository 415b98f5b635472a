package tern.spec;

import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;

/// A correct implementation of `Mailbox.tla` that is its own driver. It hands out the oldest
/// letter.
class MailboxDriver {
  static final Path MODULE = Path.of("src/test/resources/tern/spec/Mailbox.tla");
  static final Spec SPEC = Spec.of(MODULE);

  sealed interface Letter {}

  record Ping() implements Letter {}

  record Text(List<Integer> lines) implements Letter {}

  record Settings(int Room, long taken) {}

  record Seen(Set<Letter> letters, int size, long taken) {}

  final SequencedSet<Letter> letters = new LinkedHashSet<>();
  int room;
  long taken;

  void init(Settings settings) {
    room = settings.Room();
    taken = settings.taken();
  }

  void post(Letter letter) {
    if (letters.size() >= room) {
      throw new IllegalStateException("full");
    }
    letters.add(letter);
  }

  Letter take() {
    taken++;
    return letters.removeFirst();
  }

  void burn() {
    letters.clear();
  }

  Seen observe() {
    return new Seen(letters, letters.size(), taken);
  }
}
