package tern.tla.load;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tern.support.Excerpt;
import tern.tla.tlc.Behaviour;
import tern.tla.tlc.TlcResult;
import tern.tla.tlc.TlcRun;
import tern.tla.tlc.Verdict;
import tern.tla.wire.Fault;

/// Has TLC check each `PROPERTY` of a spec's configuration, in the background.
///
/// One run is enough if they all hold. TLC stops at the first violation, so it then runs again on
/// the other properties, or on each alone if it has not said which is violated.
public final class TemporalCheck implements AutoCloseable {
  /// The maximum length of a quoted error of TLC, which may contain whole states.
  private static final int MAX_ERROR = 250;

  /// Matches TLC's messages about a lack of memory or disk space.
  private static final Pattern EXHAUSTED = Pattern.compile("(?i)out of memory|no space left");

  /// Matches TLC's messages about an unsupported form.
  private static final Pattern UNSUPPORTED =
      Pattern.compile(
          "(?i)(cannot|can't) handle|must be of (the )?form|is a tautology|does not support"
              + "|encountered actions");

  /// Matches the words that precede the cause of an error.
  private static final Pattern PREAMBLE =
      Pattern.compile(
          "(?s)TLC read the spec but did not start to check it: |TLC threw an unexpected exception.*?The exception was a \\S+\\s*:\\s*");

  private final SpecEvaluator spec;
  private final List<String> properties;
  private final Map<String, Answer> answers = new ConcurrentHashMap<>();

  /// Completes when every property has an answer, or when the others are given up. Its value is not
  /// used.
  private final CompletableFuture<Boolean> over = new CompletableFuture<>();

  private volatile long maxStates = Long.MAX_VALUE;
  private @Nullable TlcRun running;

  /// TLC's answer for one property.
  public sealed interface Answer {
    record Holds() implements Answer {}

    record Violated(Behaviour behaviour) implements Answer {}

    record Undecided(String reason, Obstacle obstacle) implements Answer {}
  }

  /// The reason why a property has no verdict.
  public enum Obstacle {
    /// A limit on time, states, memory or disk space has ended TLC's search.
    LIMIT,
    /// TLC does not support the property's form.
    UNSUPPORTED,
    /// TLC has failed.
    ERROR
  }

  /// Starts the check of some properties, which gives up after `time`.
  public TemporalCheck(SpecEvaluator spec, List<String> properties, Duration time) {
    this.spec = spec;
    this.properties = List.copyOf(properties);
    var _ = over.completeOnTimeout(true, time.toMillis(), TimeUnit.MILLISECONDS);
    Thread.ofPlatform().daemon().name("tlc-properties").start(this::checkAll);
  }

  public List<String> properties() {
    return properties;
  }

  /// Returns the answers so far, in the order of the configuration.
  public Map<String, Answer> answers() {
    var sorted = new LinkedHashMap<String, Answer>();
    properties.forEach(name -> sorted.computeIfAbsent(name, answers::get));
    return sorted;
  }

  /// Waits for the check to end, and returns an answer for every property.
  ///
  /// @param maxStates the number of states beyond which a run of TLC is given up
  public Map<String, Answer> await(long maxStates) {
    this.maxStates = maxStates;
    over.join();
    close();
    var limit = new Answer.Undecided("a limit was reached", Obstacle.LIMIT);
    properties.forEach(name -> answers.putIfAbsent(name, limit));
    return answers();
  }

  private void checkAll() {
    try {
      var open = new ArrayDeque<>(List.of(properties));
      while (!open.isEmpty() && !over.isDone()) {
        var asked = open.remove();
        if (!asked.isEmpty()) {
          runUnlessOver(asked).ifPresent(result -> open.addAll(storeAnswers(asked, result)));
        }
      }
    } catch (RuntimeException e) {
      var obstacle = over.isDone() ? Obstacle.LIMIT : Obstacle.ERROR;
      properties.forEach(name -> answers.putIfAbsent(name, undecided(e.getMessage(), obstacle)));
    } finally {
      over.complete(true);
    }
  }

  /// Has TLC check these properties. Returns nothing if the check has been given up.
  private Optional<TlcResult> runUnlessOver(List<String> asked) {
    TlcRun run;
    synchronized (this) {
      if (over.isDone()) {
        return Optional.empty();
      }
      run = spec.check(asked, progress -> cancelBeyondLimit(progress.distinct()));
      running = run;
    }
    try (run) {
      return Optional.of(run.await());
    }
  }

  private synchronized void cancelBeyondLimit(long states) {
    if (states > maxStates && running != null) {
      running.cancel();
    }
  }

  /// Records the answers that a run gives, and returns the groups of properties to check next.
  private List<List<String>> storeAnswers(List<String> asked, TlcResult result) {
    var verdict = result.verdict();
    if (verdict instanceof Verdict.Cancelled) {
      return List.of();
    }
    var answer = answer(result);
    var blamed =
        switch (verdict) {
          case Verdict.InvariantViolated it -> List.of(it.name());
          case Verdict.StepPropertyViolated it -> List.of(it.name());
          case Verdict.TemporalViolated it -> it.names().stream().distinct().toList();
          default -> List.<String>of();
        };
    if (asked.size() == 1 || answer instanceof Answer.Holds) {
      asked.forEach(name -> answers.put(name, answer));
      return List.of();
    }
    if (answer instanceof Answer.Violated && blamed.size() == 1 && asked.containsAll(blamed)) {
      answers.put(blamed.getFirst(), answer);
      return List.of(asked.stream().filter(it -> !blamed.contains(it)).toList());
    }
    return asked.stream().map(List::of).toList();
  }

  private Answer answer(TlcResult result) {
    return switch (result.verdict()) {
      case Verdict.Holds _ -> new Answer.Holds();
      case Verdict.InvariantViolated it -> new Answer.Violated(it.behaviour());
      case Verdict.StepPropertyViolated it -> new Answer.Violated(it.behaviour());
      case Verdict.TemporalViolated it -> new Answer.Violated(it.behaviour());
      case Verdict.Failed it -> {
        var advice = new VersionAdvice(spec.module(), spec.tlc()).forProperty(it.fault());
        yield new Answer.Undecided(excerpt(it.fault()) + advice, obstacle(it.fault()));
      }
      default -> undecided("TLC gave no verdict", Obstacle.ERROR);
    };
  }

  private static Obstacle obstacle(Fault fault) {
    var withoutStrings = fault.message().replaceAll("\"[^\"]*\"", ""); // they are the user's
    var message = withoutStrings.replaceAll("\\s+", " ");
    if (EXHAUSTED.matcher(message).find()) {
      return Obstacle.LIMIT;
    }
    return UNSUPPORTED.matcher(message).find() ? Obstacle.UNSUPPORTED : Obstacle.ERROR;
  }

  private static Answer undecided(@Nullable Object reason, Obstacle obstacle) {
    return new Answer.Undecided(excerpt(reason), obstacle);
  }

  private static String excerpt(@Nullable Object reason) {
    var text = PREAMBLE.matcher(String.valueOf(reason)).replaceAll("");
    return Excerpt.of(text, MAX_ERROR).replaceFirst("\\.$", "");
  }

  /// Stops TLC. The properties without an answer stay undecided.
  @Override
  public synchronized void close() {
    over.complete(true);
    if (running != null) {
      running.cancel();
    }
  }
}
