package tern.words.waiting;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A wait, followed by the waits that it depends on in one state. The chain ends at a pending step,
/// at a wait that has no blocker, or where it returns to one of its own waits.
///
/// @param waits the waits, each of which depends on the next
/// @param pending the step that the last wait depends on, if any
/// @param cycle the waits that depend on each other; empty if the chain has no cycle
record Chain(List<Wait> waits, Optional<Blocker.Pending> pending, List<Wait> cycle) {
  /// Follows the blockers of a wait.
  static Chain of(Wait first) {
    var waits = new ArrayList<>(List.of(first));
    while (true) {
      var blocker = waits.getLast().blocker().get();
      if (!(blocker.orElse(null) instanceof Blocker.Behind(var next))) {
        return new Chain(waits, blocker.map(Blocker.Pending.class::cast), List.of());
      }
      int earlier = waits.stream().map(Wait::key).toList().indexOf(next.key());
      if (earlier >= 0) {
        return new Chain(waits, Optional.empty(), waits.subList(earlier, waits.size()));
      }
      waits.add(next);
    }
  }

  /// Returns one line for each wait after the first, and the fact about the pending step.
  List<String> lines() {
    return Stream.concat(
            waits.stream().skip(1).map(it -> it.activity().subject() + " waits for " + it.what()),
            pending.stream().map(Blocker.Pending::fact).filter(fact -> !fact.isEmpty()))
        .toList();
  }

  /// Returns the reason of the last wait, if that wait has no blocker.
  Optional<String> reason() {
    return pending.isPresent() || !cycle.isEmpty()
        ? Optional.empty()
        : Optional.of(waits.getLast().reason().get());
  }

  /// Returns [#lines] followed by [#reason], for a wait that cannot end.
  List<String> explanation() {
    return Stream.concat(lines().stream(), reason().stream()).toList();
  }
}
