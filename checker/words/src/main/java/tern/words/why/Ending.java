package tern.words.why;

import java.util.List;
import java.util.stream.Stream;
import tern.tla.trace.Replay;
import tern.tla.trace.Trace;

/// How a story ended.
///
/// @param bad whether that is a violation
/// @param headline one line
/// @param lines what it means and what would repair it
/// @param violated the names of the assertions and properties that are violated
/// @param fair under which conditions of fairness, by their names in the module `Liveness`; none
///   where that does not matter
public record Ending(
    boolean bad, String headline, List<String> lines, List<String> violated, List<String> fair) {
  public Ending {
    lines = List.copyOf(lines);
    violated = List.copyOf(violated);
    fair = List.copyOf(fair);
  }

  /// One for which fairness does not matter.
  public Ending(boolean bad, String headline, List<String> lines, List<String> violated) {
    this(bad, headline, lines, violated, List.of());
  }

  /// One that says nothing of assertions and properties.
  public Ending(boolean bad, String headline) {
    this(bad, headline, List.of(), List.of());
  }

  /// That of a trace which is replayed as far as it can be.
  public static Ending of(Trace trace, Replay.Divergence divergence) {
    var headline =
        trace.file()
            + ":"
            + divergence.line()
            + ": step "
            + divergence.step()
            + " cannot be taken: "
            + divergence.what();
    return new Ending(true, headline)
        .with(divergence.differences().stream().limit(20).map(Object::toString).toList());
  }

  /// The same with more to say.
  public Ending with(List<String> notes) {
    return new Ending(bad, headline, joined(lines, notes), violated, fair);
  }

  /// The same with what else is wrong.
  public Ending and(Ending other) {
    return new Ending(
        true,
        headline + " " + other.headline,
        joined(lines, other.lines),
        joined(violated, other.violated),
        other.fair);
  }

  private static List<String> joined(List<String> some, List<String> more) {
    return Stream.concat(some.stream(), more.stream()).toList();
  }
}
