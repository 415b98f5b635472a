package tern.checker.conform;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.NodeSystem;
import tern.engine.Internal;
import tern.engine.declare.PropertyLists;
import tern.engine.explore.Limits;
import tern.engine.page.TraceFiles;
import tern.engine.report.Diagram;
import tern.engine.text.Plain;
import tern.engine.text.Text;
import tern.engine.text.Warning;
import tern.engine.verdict.Skips;
import tern.harness.Property;
import tern.tla.tlc.TlcJar;
import tern.tla.translate.ByName;
import tern.tla.translate.ClassTranslation.Mapping;

/// Checks that a protocol written in Java and its TLA+ spec have the same state graph for the given
/// constants: every reachable state has the same steps on both sides, and each property that both
/// sides define has the same value.
///
/// ```java
/// SameGraph.of(new Commit(3), Path.of("Commit.tla")).config(Path.of("Small.cfg")).require();
/// ```
///
/// If the graph is too large for that, [#replay(int, long)] compares a random part of it.
///
/// States and events are translated as [ByName] describes. The protocol's own properties are
/// compared if the spec has state predicates of the same names. Notes on the spec are printed on
/// standard error.
///
/// An instance is immutable: each option returns a copy.
///
/// @param <S> a state
/// @param <E> an event
public final class SameGraph<S, E> {
  private final NodeSystem<S, ?, ?, E> protocol;
  private final Path module;
  private final ComparisonOptions options;
  private final @Nullable TlcJar tlc; // null for the bundled one
  private final Mapping<S, E> mapping;
  private final List<Property<S>> required;
  private final Skips skips;

  private SameGraph(
      NodeSystem<S, ?, ?, E> protocol,
      Path module,
      ComparisonOptions options,
      @Nullable TlcJar tlc,
      Mapping<S, E> mapping,
      List<Property<S>> required,
      Skips skips) {
    this.protocol = protocol;
    this.module = module;
    this.options = options;
    this.tlc = tlc;
    this.mapping = mapping;
    this.required = required;
    this.skips = skips;
  }

  /// Begins a comparison of a protocol with the spec whose root module is in the file `module`.
  public static <S, E> SameGraph<S, E> of(NodeSystem<S, ?, ?, E> protocol, Path module) {
    return new SameGraph<>(
        protocol,
        module,
        ComparisonOptions.DEFAULT,
        /* tlc= */ null,
        Mapping.of(protocol),
        /* required= */ List.of(),
        Skips.NONE);
  }

  /// Uses the TLC configuration in `file`. The default is the `.cfg` file beside the module, or
  /// else the formula `Spec`. In each case, a record component of the protocol sets the constant of
  /// its name.
  public SameGraph<S, E> config(Path file) {
    return withOptions(options.withConfig(file));
  }

  /// Also looks for modules in these directories and jars.
  public SameGraph<S, E> library(Path... places) {
    return withOptions(options.withLibrary(places));
  }

  /// Runs the TLC in `jar`, a `tla2tools.jar`, instead of the bundled one.
  public SameGraph<S, E> tlc(Path jar) {
    return new SameGraph<>(protocol, module, options, TlcJar.at(jar), mapping, required, skips);
  }

  /// Compares only the states, and which of them follows which. Steps that change nothing are left
  /// out on both sides.
  public SameGraph<S, E> withoutNames() {
    return withOptions(
        new ComparisonOptions(options.config(), options.library(), /* names= */ false));
  }

  /// Maps each state to the spec's variables, given as a record or as a map from their names. If
  /// two states have the same variables, [#require()] throws an [IllegalArgumentException]. A
  /// replay accepts them, unless they are one step apart or follow the same state.
  public SameGraph<S, E> variables(Function<S, ?> variables) {
    return withMapping(new Mapping<>(variables, mapping.actions()));
  }

  /// Maps each event to the spec's action: a record with its name and parameters, or an enum
  /// constant.
  public SameGraph<S, E> actions(Function<E, ?> actions) {
    return withMapping(new Mapping<>(mapping.variables(), actions));
  }

  /// Also compares these state predicates, which the spec must define under the same names.
  @SafeVarargs
  @SuppressWarnings("varargs") // the array is only read
  public final SameGraph<S, E> check(Property<S>... properties) {
    var all = Stream.concat(required.stream(), Stream.of(properties)).toList();
    return new SameGraph<>(protocol, module, options, tlc, mapping, all, skips);
  }

  /// Leaves a property out of the question, or accepts a doubt, by the name that a failure gives.
  /// The property may be the protocol's, or one that the `.cfg` file names. It need not hold, but
  /// if both sides define it, they must still agree on its value. The comparison throws an
  /// [InvalidProtocolException] for an unknown name.
  public SameGraph<S, E> skip(String name) {
    return new SameGraph<>(protocol, module, options, tlc, mapping, required, skips.with(name));
  }

  private SameGraph<S, E> withOptions(ComparisonOptions other) {
    return new SameGraph<>(protocol, module, other, tlc, mapping, required, skips);
  }

  private SameGraph<S, E> withMapping(Mapping<S, E> other) {
    return new SameGraph<>(protocol, module, options, tlc, other, required, skips);
  }

  /// Explores the protocol and its spec, and asserts that their state graphs are equal.
  ///
  /// @throws AssertionError if the graphs differ, or the spec violates a property that its `.cfg`
  ///   file names; its cause shows the steps that lead there. Also if the result is not decided,
  ///   for example because the spec uses `RandomElement`.
  public Certificate require() {
    var comparison = comparison();
    var result = runAndWarn(comparison);
    var sides = comparison.protocolName() + " and " + module.getFileName();
    if (!result.judgement().isViolated() && !result.doubts().isEmpty()) {
      throw result.judgement().failure(/* summary= */ "");
    }
    return switch (result.outcome()) {
      case Outcome.Equal(var certificate) -> certificate;
      case Outcome.Different _ -> throw failure(result, comparison.properties, sides);
      default ->
          throw new IllegalStateException(
              Text.format(
                  "%s fill the heap after %,d equal states: %s",
                  sides, result.states(), comparison.adviceOnLimit()));
    };
  }

  /// Replays random behaviours of the spec on the protocol, until `states` different states have
  /// been compared. In each, both sides must have the same steps, and each property that both
  /// define must have the same value. The model may be of any size, and in one with fewer states
  /// each is compared. Equal states that differ, as in the order of a collection, are only sampled,
  /// even in a small model. Some walks grow with the number of states. TLC keeps running for the
  /// next replay, if that has the same files and differs only in integer and boolean constants.
  ///
  /// @throws AssertionError with a shrunk trace as its cause, if the sides differ, the protocol
  ///   throws, or a safety property of the protocol or of the `.cfg` file is violated. Also if the
  ///   result is not decided.
  /// @throws IllegalStateException if the thread is interrupted, which also stops TLC
  public Replayed replay(int states, long seed) {
    if (states < 1) {
      throw new IllegalArgumentException("states must be at least 1: " + states);
    }
    return new SpecReplay<>(comparison(), jar()).walk(states, seed);
  }

  /// Replays a stored trace for as long as its steps are allowed, and compares each state as
  /// [#replay(int, long)] does. The file may be a trace of the spec, or one that a failed `Check`
  /// or `Fuzz` of the protocol has saved. A violation is no failure here, but a part of the result.
  ///
  /// @throws AssertionError if the sides differ, the protocol throws, or the result is not decided
  /// @throws tern.support.UserError if the file is no trace, or begins in no initial state of the
  ///   spec
  public Replayed replay(Path trace) {
    return new SpecReplay<>(comparison(), jar()).follow(trace);
  }

  /// The result of a replay in which the two sides have agreed.
  ///
  /// @param states the number of different states that were compared
  /// @param neverEnabled the spec's actions that none of these states allows
  /// @param violated the sorted names of the safety properties, of the protocol and of the `.cfg`
  ///   file, that a stored trace violates
  /// @param ending the reason why a stored trace was not followed to its end, or an empty string
  public record Replayed(
      int states, List<String> neverEnabled, List<String> violated, String ending) {}

  private TlcJar jar() {
    return tlc == null ? TlcJar.bundled() : tlc;
  }

  /// Explores the protocol and its spec, and returns the result of comparing their state graphs.
  /// The result is [Outcome.Unfinished] if the states fill the heap.
  @Internal
  public Outcome run() {
    return runAndWarn(comparison()).outcome();
  }

  /// Returns the error for a difference, whose cause has the steps. If these are steps of the
  /// protocol, saves them, and adds a line on how to open them.
  @SuppressWarnings("unchecked") // the path is one of this protocol
  private AssertionError failure(
      ComparisonResult result, List<Property<S>> properties, String sides) {
    var path = (tern.checker.engine.Path<S, E>) result.approach();
    var mismatch = ((Outcome.Different) result.outcome()).mismatch();
    var advice =
        path == null
            ? ""
            : TraceFiles.save(
                protocol, properties, path, MismatchLine.end(mismatch), result.conclusion(sides));
    var lines = new ArrayList<>(result.text(sides).lines().toList());
    var headline =
        result.graphs() instanceof Outcome.Different
            ? Plain.of(MismatchLine.of(mismatch, Unmatched.NONE))
            : lines.removeFirst(); // it names the spec's violation
    return new AssertionError(
        (headline + "\n" + advice).strip(), new Diagram(String.join("\n", lines)));
  }

  SpecComparison<S, E> comparison() {
    var comparison = new SpecComparison<>(protocol, module, options, mapping, required, skips);
    comparison.skips.requireKnown(PropertyLists.names(comparison.properties));
    return comparison;
  }

  /// Runs a comparison, and prints its warnings on standard error.
  private ComparisonResult runAndWarn(SpecComparison<S, E> comparison) {
    var limits =
        new Limits(Limits.NONE.states(), Limits.NONE.time(), Runtime.getRuntime().maxMemory());
    var result = comparison.run(jar(), limits, ConformProgress.NONE);
    // A test that passes shows nothing of its certificate.
    result.warnings().forEach(it -> System.err.println(Warning.note(it).line()));
    skips.line().ifPresent(System.err::println);
    return result;
  }

  /// A short form of `of(protocol, module).check(properties).require()`.
  @SafeVarargs
  @SuppressWarnings("varargs") // the array is only read
  public static <S, N, M, E> Certificate require(
      NodeSystem<S, N, M, E> protocol, Path module, Property<S>... properties) {
    return of(protocol, module).check(properties).require();
  }
}
