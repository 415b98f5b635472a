package tern.lab.servers;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.stream.Stream;
import tern.engine.text.Text;

/// A snapshot of a running cluster, for the live view.
///
/// @param rate the number of writes in the last second
public record ClusterSnapshot(List<Box> ranks, long rate) {
  /// A snapshot of one rank: its state, the directories that it serves, and the directories that it
  /// has frozen.
  public record Box(String name, String state, List<String> serves, List<String> frozen) {
    @Override
    public String toString() {
      return Stream.of(
              Stream.of(name + (state.equals("active") ? ":" : ": " + state)),
              serves.stream(),
              frozen.stream().map(d -> d + " (frozen)"))
          .flatMap(it -> it)
          .collect(joining(" "));
    }
  }

  @Override
  public String toString() {
    return Text.format(
        "%,6d writes/s | %s", rate, ranks.stream().map(Box::toString).collect(joining(" | ")));
  }
}
