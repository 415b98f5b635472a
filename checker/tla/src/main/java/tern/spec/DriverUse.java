package tern.spec;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tern.checker.tlc.ActionCall;
import tern.engine.text.Text;
import tern.spec.DriverClass.Command;
import tern.spec.LazyGraph.Edge;

/// Records how a series of traces has used its drivers, and finds the reasons why a pass may mean
/// less than it seems. This class is thread-safe.
final class DriverUse {
  /// The actions for which a method of their own has run.
  private final Set<String> performed = new HashSet<>();

  /// The actions that `perform` has received.
  private final Set<String> passedToPerform = new TreeSet<>();

  private final Set<String> otherWarnings = new TreeSet<>();

  /// The actions whose offered edges each method would perform.
  private final Map<Method, Set<String>> byMethod = new HashMap<>();

  /// A sentence for each other offered edge that a method would perform in a doubtful way.
  private final Set<String> misuses = new HashSet<>();

  private boolean hasOtherStart;
  private boolean hasCalls;
  private boolean hasCompared;
  private long uncertainSteps;
  private long disabledSteps;

  /// A warning about a series of traces.
  ///
  /// @param key the warning's identity, which stays the same while further traces add details
  record Caveat(String key, String sentence) {
    Caveat(String sentence) {
      this(sentence, sentence);
    }

    /// Returns a warning whose `details` take the place of `%s` in the template.
    static Caveat of(String template, String details) {
      return new Caveat(template, template.replace("%s", details));
    }
  }

  synchronized void countCall(Command command) {
    hasCalls = true;
    hasCompared |= command.hasInformativeResult();
    if (command.isGeneral()) {
      passedToPerform.add(command.call().name());
    } else {
      performed.add(DriverMethods.methodName(command.call().name()));
      if (command.result() == null && command.method().getReturnType() != void.class) {
        otherWarnings.add(
            "the result of %s is ignored, as the trace has none: return it from observe()."
                .formatted(command.method().getName()));
      }
    }
  }

  /// Counts the names that `observe` returns throughout a trace.
  synchronized void countObservation(Set<String> names, Predicate<String> isConstant) {
    hasCompared = hasCompared || !names.stream().allMatch(isConstant);
  }

  /// Returns a sentence if calls were made, but nothing of the code was compared with the spec.
  synchronized Optional<String> lackOfComparison() {
    return hasCalls && !hasCompared
        ? Optional.of(
            "nothing was compared, because observe() returns no variable and no method returns a result of its action.")
        : Optional.empty();
  }

  /// Counts a trace in which the code has begun in another initial state than the intended one.
  synchronized void countOtherStart() {
    hasOtherStart = true;
  }

  /// Adds warnings that have been found elsewhere.
  synchronized void note(List<String> sentences) {
    otherWarnings.addAll(sentences);
  }

  /// Counts steps that were skipped because only some of the code's possible states allow them.
  synchronized void countUncertain(int steps) {
    uncertainSteps += steps;
  }

  /// Counts a step that was skipped because none of the code's possible states allows it.
  synchronized void countDisabled() {
    disabledSteps++;
  }

  /// Returns the actions that went to `perform` while others had methods, since a method that is
  /// private or misnamed has the same effect.
  synchronized List<String> leftToPerform() {
    return performed.isEmpty() ? List.of() : List.copyOf(passedToPerform);
  }

  /// Returns each reason to doubt the traces that have run.
  synchronized List<Caveat> warnings() {
    var warnings = new ArrayList<>(otherStart().toList());
    lackOfComparison().ifPresent(warnings::add);
    warnings.addAll(otherWarnings);
    var all = new ArrayList<>(warnings.stream().map(Caveat::new).toList());
    if (uncertainSteps > 0) {
      all.add(
          Caveat.of(
              "skipped %s that only some of the code's possible states allow: return more from observe().",
              Text.count(uncertainSteps, "step")));
    }
    if (disabledSteps > 0) {
      all.add(
          Caveat.of(
              "skipped %s, because the code had taken another outcome that the spec allows.",
              Text.count(disabledSteps, "step")));
    }
    return all;
  }

  private Stream<String> otherStart() {
    return hasOtherStart
        ? Stream.of(
            "the code never began in some of the spec's initial states: let init() take the variables in which they differ.")
        : Stream.empty();
  }

  /// Notes how a driver would perform the edges of one state.
  synchronized void countOffers(DriverClass driver, List<Edge> edges) {
    var byCall = new HashMap<ActionCall, Set<String>>();
    for (var edge : edges) {
      var command = driver.command(edge);
      var name = edge.step.name();
      if (!name.isListedBy(command.call().name())) {
        var served =
            command.isGeneral()
                ? byCall.computeIfAbsent(command.call(), _ -> new TreeSet<>())
                : byMethod.computeIfAbsent(command.method(), _ -> new TreeSet<>());
        served.add(name.servedBy(command.call()));
      }
      noteBypassed(driver, edge);
    }
    byCall.values().forEach(it -> shared(driver, it).forEach(misuses::add));
  }

  /// Returns a sentence if one method, or one call of `perform` in one state, serves several
  /// actions.
  private static Stream<String> shared(DriverClass driver, Set<String> actions) {
    return actions.size() < 2
        ? Stream.empty()
        : Stream.of(
            "%s performs %s in the same way: give each action a name and a method of its own."
                .formatted(driver.name(), String.join(" and ", actions)));
  }

  /// Notes each action of an edge whose method is not the one that performs the edge.
  private void noteBypassed(DriverClass driver, Edge edge) {
    var taken = driver.command(edge).call().name();
    for (var call : edge.step.calls()) {
      if (call.name().equals(taken)) {
        return;
      } else if (driver.hasMethod(call.name()) && !call.name().equals("Next")) {
        misuses.add(
            "%s performs some steps of %s by %s(): if that is a helper, make it private."
                .formatted(driver.name(), call.name(), DriverMethods.methodName(taken)));
      }
    }
  }

  /// Returns a sentence for each method that has never run, for each that stands for several
  /// actions, and for initial states that have been left out.
  synchronized List<String> omissions(DriverClass driver) {
    var unused =
        driver
            .actions()
            .map(DriverMethods::methodName)
            .filter(it -> !performed.contains(it))
            .map(it ->
                "%s.%s never ran: check that Next enables its action, with every result."
                    .formatted(driver.name(), it));
    var unlisted =
        driver
            .unlistedActions()
            .map(it ->
                "%s.%s never ran: Next must call %s, and its definition must prime a variable or say UNCHANGED."
                    .formatted(driver.name(), DriverMethods.methodName(it), it));
    var shared = byMethod.values().stream().flatMap(it -> shared(driver, it));
    return Stream.of(unused, unlisted, shared, misuses.stream(), otherStart())
        .flatMap(it -> it)
        .distinct()
        .sorted()
        .toList();
  }
}
