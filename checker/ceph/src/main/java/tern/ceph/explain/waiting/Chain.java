package tern.ceph.explain.waiting;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A chain of dependencies in one state: a [Wait], the wait that blocks it, and so on. The chain
/// ends at an enabled step that has yet to be taken, at a wait that has no [Blocker], or in a
/// cycle.
///
/// @param waits the waits, each of which depends on the next
/// @param pending the enabled step that the last wait depends on, if any
/// @param cycle the waits that depend on each other; empty if the chain has no cycle
record Chain(List<Wait> waits, Optional<Blocker.Pending> pending, List<Wait> cycle) {
  /// Builds the chain that starts at `first`, by following each wait to its [Blocker].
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

  /// Describes the chain, with one line for each wait after the first. If the chain ends at a
  /// pending step that has an explanation, that explanation is the last line.
  List<String> lines() {
    return Stream.concat(
            waits.stream().skip(1).map(it -> it.activity().subject() + " waits for " + it.what()),
            pending.stream().map(Blocker.Pending::fact).filter(fact -> !fact.isEmpty()))
        .toList();
  }

  /// Returns the text that explains why the chain's last wait cannot end. The result is empty if
  /// the chain ends at a pending step or in a cycle.
  Optional<String> reason() {
    return pending.isPresent() || !cycle.isEmpty()
        ? Optional.empty()
        : Optional.of(waits.getLast().reason().get());
  }

  /// Returns the full explanation of a wait that cannot end: the description of the chain
  /// ([#lines]), followed by the reason why its last wait is stuck ([#reason]).
  List<String> explanation() {
    return Stream.concat(lines().stream(), reason().stream()).toList();
  }
}
