package tern.checker.conform;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.NodeSystem;
import tern.engine.text.Warning;
import tern.engine.verdict.Judgement;
import tern.engine.verdict.Skips;
import tern.tla.referee.Disagreement;
import tern.tla.referee.SampledAnswers;
import tern.tla.tlc.TlcJar;
import tern.tla.translate.ByName;
import tern.tla.translate.ClassTranslation.Mapping;

/// Tests that a protocol implements a TLA+ spec: zero to three steps of the spec must explain each
/// of its steps. Unlike with [SameGraph], its steps may be larger or smaller than the spec's, and
/// it may lack some of the spec's data.
///
/// ```java
/// Refines.of(new Cluster(3), SPEC).variables(View::of).fuzz(30_000, seed);
/// ```
///
/// - The protocol's safety properties must hold. So must those of the `.cfg` file, in the states of
///   the spec that explain the protocol's.
/// - Each action of the spec must explain some step, unless it is [skipped][#skip].
/// - A path is followed until it leaves the protocol's bound or a constraint of the spec.
/// - A step is *unexplained* only if no behaviour of the spec fits the whole path to it. If that
///   search gives up, after 20,000 states, the result is not decided. It never gives up if the
///   mapping hides nothing.
///
/// A pass is about safety only: a protocol that does too little can still implement its spec. A
/// hidden variable can also hide a bug. States are translated as [ByName] describes, and events
/// need no mapping. An instance is immutable: each option returns a copy.
///
/// @param <S> a state
/// @param <E> an event
public final class Refines<S, E> {
  /// Stands in a [mapping][#variables] for a value that the protocol does not keep. It may be a
  /// variable, or a value of a map, record or list, but no part of a set or of a key.
  public static final Object ANY = Wildcard.ANY;

  private enum Wildcard {
    ANY;

    /// Returns a text that no module can contain.
    @Override
    public String toString() {
      return "\0ANY";
    }
  }

  private final NodeSystem<S, ?, ?, E> protocol;
  private final Path module;

  // An option sets one of these in a new copy.
  private ComparisonOptions options = ComparisonOptions.DEFAULT;
  private @Nullable TlcJar tlc; // null for the bundled one
  private Function<S, ?> variables;
  private int steps = 3;
  private Skips skips = Skips.NONE;

  /// A pass, with the things that it has assumed. It is also printed on standard error.
  ///
  /// @param steps the number of the protocol's steps that were explained
  /// @param hidden the variables that the mapping omits, in whole or in part
  /// @param sequences each sequence of several actions that has explained one step, such as `Vote +
  ///   Decide`. A surprising one may mean that the spec has invented an event.
  /// @param notes further remarks, such as on what the spec can do and the protocol never did
  public record Result(
      long steps, List<String> hidden, List<String> sequences, List<String> notes) {
    /// Returns a line for each assumption and note.
    @Override
    public String toString() {
      var lines = new ArrayList<String>();
      if (!hidden.isEmpty()) {
        lines.add("Hidden, and so not compared: %s.".formatted(String.join(", ", hidden)));
      }
      if (!sequences.isEmpty()) {
        lines.add("Taken as one step: %s.".formatted(String.join(", ", sequences)));
      }
      notes.forEach(it -> lines.add(Warning.note(it).sentence()));
      return String.join("\n", lines);
    }
  }

  private Refines(NodeSystem<S, ?, ?, E> protocol, Path module, Function<S, ?> variables) {
    this.protocol = protocol;
    this.module = module;
    this.variables = variables;
  }

  /// Begins a test of a protocol against the spec whose root module is in the file `module`.
  public static <S, E> Refines<S, E> of(NodeSystem<S, ?, ?, E> protocol, Path module) {
    return new Refines<>(protocol, module, Mapping.of(protocol).variables());
  }

  private Refines<S, E> with(Consumer<Refines<S, E>> change) {
    var copy = new Refines<>(protocol, module, variables);
    copy.options = options;
    copy.tlc = tlc;
    copy.steps = steps;
    copy.skips = skips;
    change.accept(copy);
    return copy;
  }

  /// Uses the TLC configuration in `file`, as [SameGraph#config] does.
  public Refines<S, E> config(Path file) {
    return with(it -> it.options = options.withConfig(file));
  }

  /// Also looks for modules in these directories and jars.
  public Refines<S, E> library(Path... places) {
    return with(it -> it.options = options.withLibrary(places));
  }

  /// Runs the TLC in `jar`, a `tla2tools.jar`, instead of the bundled one.
  public Refines<S, E> tlc(Path jar) {
    return with(it -> it.tlc = TlcJar.at(jar));
  }

  /// Maps each state to some of the spec's variables, given as a record or as a map from their
  /// names. The others are *hidden*, as is each part that is [#ANY]. Several states may have the
  /// same variables.
  public Refines<S, E> variables(Function<S, ?> mapping) {
    return with(it -> it.variables = mapping);
  }

  /// Sets the most steps of the spec that one step of the protocol may stand for (default: 3).
  public Refines<S, E> steps(int most) {
    if (most < 1) {
      throw new IllegalArgumentException("steps must be at least 1: " + most);
    }
    return with(it -> it.steps = most);
  }

  /// Accepts that an action of the spec explains no step, leaves a property of either side out of
  /// the question, or accepts a doubt. The test throws an [InvalidProtocolException] for an unknown
  /// name.
  public Refines<S, E> skip(String name) {
    return with(it -> it.skips = skips.with(name));
  }

  /// Explains each step of the fuzzer's walks, which take `events` steps in all. TLC keeps running
  /// for the next test, as for [SameGraph#replay(int, long)].
  ///
  /// @throws AssertionError if a step is unexplained or a property is violated, with a shrunk trace
  ///   as its cause. Also if the result is not decided.
  public Result fuzz(long events, long seed) {
    if (events < 1) {
      throw new IllegalArgumentException("events must be at least 1: " + events);
    }
    return run(it -> it.fuzz(events, seed));
  }

  /// Explains every step of every reachable state. A pass proves that the protocol implements the
  /// spec for these constants.
  ///
  /// @throws AssertionError as [#fuzz] does. The result is also not decided if a hidden value had
  ///   to be chosen again for a later step.
  public Result require() {
    return run(RefinementRun::exhaust);
  }

  private Result run(Function<RefinementRun<S, E>, Result> job) {
    var mapping = new Mapping<S, E>(variables, /* actions= */ null);
    var comparison = new SpecComparison<>(protocol, module, options, mapping, List.of(), skips);
    return KeptTlc.use(
        comparison,
        tlc == null ? TlcJar.bundled() : tlc,
        kept -> {
          try {
            return job.apply(
                new RefinementRun<>(comparison, kept, new SampledAnswers(kept.spec), steps));
          } catch (Disagreement e) {
            var judgement = new Judgement(/* isViolated= */ false, List.of(e.doubt()), skips);
            if (!judgement.passes()) {
              throw judgement.failure(/* summary= */ "");
            }
            return job.apply(
                new RefinementRun<>(comparison, kept, SampledAnswers.ofTlcAlone(kept.spec), steps));
          }
        });
  }
}
