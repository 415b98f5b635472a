package tern.checker.conform;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.NodeSystem;
import tern.engine.Internal;
import tern.engine.explore.Limits;
import tern.engine.text.Plain;
import tern.engine.text.Warning;
import tern.engine.verdict.Judgement;
import tern.engine.verdict.Skips;
import tern.harness.Check;
import tern.harness.Promises;
import tern.harness.Property;
import tern.tla.config.ConfigFile;
import tern.tla.load.ConfigFiles;
import tern.tla.load.ConstrainedLiveness;
import tern.tla.load.ParseAdvice;
import tern.tla.load.SpecEvaluator;
import tern.tla.load.TlcInput;
import tern.tla.syntax.ParsedSpec;
import tern.tla.tlc.SpecRemarks;
import tern.tla.tlc.TlcException;
import tern.tla.tlc.TlcJar;
import tern.tla.tlc.TlcResult;
import tern.tla.tlc.TlcRun;
import tern.tla.tlc.Verdict;
import tern.tla.translate.ClassTranslation;
import tern.tla.translate.ClassTranslation.Mapping;
import tern.tla.translate.Constants;

/// Runs the comparison of a user's protocol with its TLA+ spec, for [SameGraph] and for the command
/// line.
@Internal
public final class SpecComparison<S, E> {
  final NodeSystem<S, ?, ?, E> protocol;
  final Path module;
  final List<Path> library;
  final Mapping<S, E> mapping;
  final List<Property<S>> required;
  final List<Property<S>> properties;
  final Skips skips;

  /// The configuration, without the properties that are skipped.
  final ConfigFile config;

  /// The notes on the constants that the protocol's components set, or seem meant to set.
  final List<String> notes = new ArrayList<>();

  /// Reads the spec's configuration, and tests that the protocol is pure. States and events are
  /// mapped as the protocol declares.
  public SpecComparison(NodeSystem<S, ?, ?, E> protocol, Path module, ComparisonOptions options) {
    this(protocol, module, options, Mapping.of(protocol), List.of(), Skips.NONE);
  }

  /// Creates a comparison with a mapping of the caller's.
  ///
  /// @param required the properties that the spec must define. The protocol's own properties are
  ///   compared only if the spec defines them.
  SpecComparison(
      NodeSystem<S, ?, ?, E> protocol,
      Path module,
      ComparisonOptions options,
      Mapping<S, E> mapping,
      List<Property<S>> required,
      Skips skips) {
    var _ = Check.of(protocol); // throws if the protocol is not pure
    this.protocol = protocol;
    this.module = module;
    this.library = options.library();
    this.mapping = options.names() ? mapping : new Mapping<>(mapping.variables(), null);
    this.required = List.copyOf(required);
    this.properties = Stream.concat(own(protocol).stream(), required.stream()).distinct().toList();
    var whole = Constants.config(module, options.config(), library, protocol, notes::add);
    ConfigFiles.requireBehaviour(whole);
    this.skips = skips.knowing(whole.checks());
    this.config = whole.withoutChecks(skips::covers);
  }

  /// Throws an [IllegalArgumentException] if a state has no TLA+ value, so that a caller can fail
  /// before it explores the protocol.
  public void requireTranslatable(S state) {
    var _ = new ClassTranslation<>(mapping).state(state);
  }

  /// Returns the advice for a comparison that has reached a limit.
  public String adviceOnLimit() {
    return "bound every counter and list, for example with a CONSTRAINT"
        + (config.entries(Set.of("VIEW")).isEmpty() ? "" : " (the comparison leaves out the VIEW)")
        + ", or compare a sample of the states in a test with SameGraph's replay";
  }

  String protocolName() {
    return protocol.getClass().isHidden() ? "The protocol" : protocol.getClass().getSimpleName();
  }

  /// Whether steps must agree in their actions, and not only in their states.
  public boolean comparesNames() {
    return mapping.actions() != null;
  }

  @SuppressWarnings("unchecked") // a protocol declares properties of its own state type
  private static <S> List<Property<S>> own(NodeSystem<S, ?, ?, ?> protocol) {
    return protocol instanceof Promises<?> promises
        ? ((Promises<S>) promises).properties()
        : List.of();
  }

  /// Compares the state graphs until they differ or a limit is reached.
  ///
  /// @throws TlcException if TLC cannot read the spec
  public ComparisonResult run(TlcJar tlc, Limits limits, ConformProgress progress) {
    long begin = System.nanoTime();
    Supplier<Limits> left =
        () ->
            new Limits(
                limits.states(),
                limits.time().minusNanos(System.nanoTime() - begin),
                limits.heap());
    var hasEnded = new AtomicBoolean(); // stops the evaluator if this thread is interrupted
    ConformProgress untilEnd = (done, all) -> !hasEnded.get() && progress.at(done, all);
    try (var input = new TlcInput(module, library, tlc);
        var spec = new SpecEvaluator(module, config, library, tlc)) {
      var unconstrained = config.entries(ConfigFile.CONSTRAINTS).isEmpty() ? null : spec;
      Supplier<ClassExplorer<S, E>> explorers =
          () -> new ClassExplorer<>(this, unconstrained, left, untilEnd);
      var runs = new Runs(tlc, input, SpecRemarks.of(tlc));
      var listener = new Takeover<>(explorers, spec);
      var checking = runs.run(listener, left.get().time());
      var comparing = checking;
      var violation = violation(checking.verdict());
      if (violation != null) {
        progress.specViolates(violation);
        // TLC stops at a violation, so compare the graphs in a run that checks nothing.
        try (var unchecked = new SpecEvaluator(module, withoutChecks(), library, tlc)) {
          listener = new Takeover<>(explorers, unchecked);
          comparing = runs.run(listener, left.get().time());
        }
      }
      var compared = listener.explorer().finish(comparing.verdict());
      var doubts = new ArrayList<>(config.postconditions());
      listener.disagreement().ifPresent(it -> doubts.add(it.doubt()));
      if (unconstrained != null
          && violation == null
          && compared.outcome() instanceof Outcome.Equal) {
        doubts.addAll(ConstrainedLiveness.doubts(unconstrained, _ -> true, left.get().time()));
      }
      int sample = listener.result().map(EvaluatedComparison.Result::sample).orElse(0);
      return result(compared, checking, runs, sample, doubts);
    } catch (TlcException e) {
      throw ParseAdvice.addTo(e, module, config, tlc);
    } finally {
      hasEnded.set(true);
    }
  }

  private ConfigFile withoutChecks() {
    return config.without(ConfigFile.CHECKS).without(ConfigFile.CHECK_DEADLOCK);
  }

  /// Combines the comparison of the graphs with the run of TLC that has checked the spec.
  ///
  /// @param sample as in [EvaluatedComparison.Result]
  /// @param further the doubts besides those that the runs have raised
  private ComparisonResult result(
      ClassExplorer.Result<S, E> compared,
      TlcResult checking,
      Runs runs,
      int sample,
      List<Warning> further) {
    var modules = runs.input().library;
    var graphs = compared.outcome();
    var skipped = skips.names().stream().map(it -> it + " was skipped").toList();
    var allNotes =
        Stream.of(
                notes,
                compared.notes(),
                modules.notes(),
                skipped,
                ComparisonScope.evaluated(sample))
            .flatMap(List::stream)
            .toList();
    var parsed = new ParsedSpec(module, modules.places());
    runs.remarks().add(ConfigFiles.doubts(config, module, modules.places()));
    var doubts =
        new Judgement(/* isViolated= */ false, further, skips)
            .with(runs.remarks().warnings())
            .with(compared.doubts())
            .doubts();
    var scope =
        new ScopeFinder(protocol, module, parsed, config, compared.outline())
            .scope(
                properties,
                allNotes,
                compared.warnings(),
                graphs,
                runs.tlc(),
                checking.verdict() instanceof Verdict.Holds && doubts.isEmpty(),
                runs.remarks());
    var finding = compared.finding();
    return new ComparisonResult(
        graphs instanceof Outcome.Equal(var it) ? new Outcome.Equal(it.with(scope)) : graphs,
        finding == null || !(graphs instanceof Outcome.Different)
            ? List.of()
            : describe(finding, runs.tlc()),
        compared.outline().actions(),
        violation(checking.verdict()),
        failingPart(checking, runs.tlc()).orElse(null),
        scope,
        doubts,
        finding == null ? null : finding.approach());
  }

  private List<String> describe(Finding<S, E> finding, TlcJar tlc) {
    try (var spec = new SpecEvaluator(module, config, library, tlc)) {
      var details = MismatchDetails.of(finding, mapping, spec);
      var hints = MismatchHints.of(finding.mismatch(), finding.unmatched()).stream().map(Plain::of);
      return Stream.concat(
              MismatchStory.ofClass(finding.mismatch(), finding.start(), details).stream(), hints)
          .toList();
    }
  }

  /// Returns the failing part of a violated invariant. The runs of TLC have ended, so this opens
  /// one.
  private Optional<String> failingPart(TlcResult checking, TlcJar tlc) {
    if (!(checking.verdict() instanceof Verdict.InvariantViolated(var name, var behaviour))
        || behaviour.steps().isEmpty()) {
      return Optional.empty();
    }
    try (var spec = new SpecEvaluator(module, config, library, tlc)) {
      return spec.failingPart(name, behaviour.steps().getLast().state());
    } catch (TlcException ignored) {
      return Optional.empty(); // the spec has changed since TLC has checked it
    }
  }

  /// The runs of TLC on one spec, with the remarks that they have raised.
  private record Runs(TlcJar tlc, TlcInput input, SpecRemarks remarks) {
    /// Runs TLC on the listener's spec, and cancels it after `time`.
    TlcResult run(Takeover<?, ?> listener, Duration time) {
      var entries = listener.config().without(ConfigFile.IGNORED);
      var timer = new CompletableFuture<Boolean>();
      var spec = input.spec(entries);
      try (var run = TlcRun.start(tlc, spec, listener, entries.checksDeadlock())) {
        var _ =
            timer
                .completeOnTimeout(true, time.toMillis(), TimeUnit.MILLISECONDS)
                .thenRun(run::cancel);
        var result = run.await();
        remarks.addAll(run.remarks());
        return listener.result().map(EvaluatedComparison.Result::search).orElse(result);
      } catch (CompletionException e) {
        switch (e.getCause()) {
          case RuntimeException cause -> throw cause;
          case Error cause -> throw cause;
          case null, default -> throw e;
        }
      } finally {
        timer.complete(false);
      }
    }
  }

  private static Mismatch.@Nullable Violation violation(Verdict verdict) {
    return switch (verdict) {
      case Verdict.InvariantViolated(var name, var behaviour) ->
          new Mismatch.Violation(List.of(name), behaviour);
      case Verdict.StepPropertyViolated(var name, var behaviour) ->
          new Mismatch.Violation(List.of(name), behaviour);
      case Verdict.TemporalViolated(var names, var behaviour) ->
          new Mismatch.Violation(names, behaviour);
      case Verdict.Deadlock(var behaviour) -> new Mismatch.Violation(List.of(), behaviour);
      case Verdict.Holds _ -> null;
      case Verdict.Failed _ -> null;
      case Verdict.Cancelled _ -> null;
    };
  }
}
