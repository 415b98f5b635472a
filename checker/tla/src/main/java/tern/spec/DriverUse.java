package tern.spec;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toCollection;
import static java.util.stream.Collectors.toSet;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tern.checker.engine.Text;
import tern.checker.tlc.ActionCall;
import tern.spec.DriverClass.Command;
import tern.spec.LazyGraph.Edge;

/// Records how a series of traces has used its drivers, and finds the reasons why a pass may mean
/// less than it seems. This class is thread-safe.
final class DriverUse {
  /// The actions for which a method of their own has run.
  private final Set<String> performed = new HashSet<>();

  /// The actions that `perform` has received.
  private final Set<String> general = new TreeSet<>();

  /// The names that `observe` has returned so far, and those that it has left out since.
  private final Set<String> observed = new HashSet<>();

  private final Set<String> lost = new TreeSet<>();
  private final Set<String> noted = new TreeSet<>();
  private boolean hasOtherStart;
  private boolean hasCalls;
  private boolean hasCompared;
  private boolean hasIgnoredResults;
  private long uncertain;
  private long disabled;

  synchronized void countCall(Command command) {
    hasCalls = true;
    hasCompared |= command.hasInformativeResult();
    if (command.isGeneral()) {
      general.add(command.call().name());
      hasIgnoredResults |= command.method().getReturnType() != void.class;
    } else {
      performed.add(DriverClass.methodName(command.call().name()));
      if (command.result() == null && command.method().getReturnType() != void.class) {
        noted.add(
            "the result of %s is ignored, as the trace has none: return it from observe()."
                .formatted(command.method().getName()));
      }
    }
  }

  synchronized void countObservation(Set<String> names, Predicate<String> isConstant) {
    if (observed.addAll(names)) {
      hasCompared |= !names.stream().allMatch(isConstant);
    }
    if (names.size() < observed.size()) {
      observed.stream().filter(it -> !names.contains(it)).forEach(lost::add);
    }
  }

  /// Counts a trace in which the code has begun in another initial state than the intended one.
  synchronized void countOtherStart() {
    hasOtherStart = true;
  }

  /// Adds warnings that have been found elsewhere.
  synchronized void note(List<String> sentences) {
    noted.addAll(sentences);
  }

  /// Counts steps that were skipped because only some of the code's possible states allow them.
  synchronized void countUncertain(int steps) {
    uncertain += steps;
  }

  /// Counts a step that was skipped because none of the code's possible states allows it.
  synchronized void countDisabled() {
    disabled++;
  }

  /// Returns the actions that went to `perform` while others had methods, since a method that is
  /// private or misnamed has the same effect.
  synchronized List<String> leftToPerform() {
    return performed.isEmpty() ? List.of() : List.copyOf(general);
  }

  /// Returns a sentence for each reason to doubt the traces that have run.
  synchronized List<String> warnings() {
    var warnings = new ArrayList<>(otherStart().toList());
    if (hasCalls && !hasCompared) {
      warnings.add(
          "nothing was compared, because observe() returns no variable and no method returns a result of its action.");
    }
    if (!lost.isEmpty()) {
      warnings.add(
          "observe() sometimes leaves out %s, which is then not compared."
              .formatted(String.join(", ", lost)));
    }
    warnings.addAll(noted);
    if (hasIgnoredResults) {
      warnings.add(
          "the result of perform is ignored: make it void, and give each action with a result a method of its own.");
    }
    if (uncertain > 0) {
      warnings.add(
          "skipped %s that only some of the code's possible states allow: return more from observe()."
              .formatted(Text.count(uncertain, "step")));
    }
    if (disabled > 0) {
      warnings.add(
          "skipped %s, because the code had taken another outcome that the spec allows."
              .formatted(Text.count(disabled, "step")));
    }
    return warnings;
  }

  private Stream<String> otherStart() {
    return hasOtherStart
        ? Stream.of(
            "the code never began in some of the spec's initial states: let init() take the variables in which they differ.")
        : Stream.empty();
  }

  /// Returns a sentence for each method that has never run, for each that stands for several
  /// actions of these edges, and for initial states that have been left out.
  synchronized List<String> omissions(DriverClass driver, List<Edge> edges) {
    var unused =
        driver
            .actions()
            .map(DriverClass::methodName)
            .filter(it -> !performed.contains(it))
            .map(it ->
                "%s.%s never ran: check that Next enables its action, with every result."
                    .formatted(driver.name(), it));
    var unlisted =
        driver
            .unlistedActions()
            .map(it ->
                "%s.%s never ran: Next must call %s, and its definition must prime a variable or say UNCHANGED."
                    .formatted(driver.name(), DriverClass.methodName(it), it));
    return Stream.of(
            unused, unlisted, sharedCalls(driver, edges), bypassed(driver, edges), otherStart())
        .flatMap(it -> it)
        .distinct()
        .sorted()
        .toList();
  }

  private static Stream<String> sharedCalls(DriverClass driver, List<Edge> edges) {
    return edges.stream()
        .filter(it -> !it.step.isListedBy(driver.command(it).call().name()))
        .collect(
            groupingBy(
                it -> served(it, driver.command(it)),
                mapping(it -> it.step.qualifiedName(), toCollection(TreeSet::new))))
        .values()
        .stream()
        .filter(actions -> actions.size() > 1)
        .map(actions ->
            "%s performs %s in the same way: give each action a name and a method of its own."
                .formatted(driver.name(), String.join(" and ", actions)));
  }

  /// Returns a sentence for each method that some steps of its action do not call.
  private static Stream<String> bypassed(DriverClass driver, List<Edge> edges) {
    var actions = driver.actions().filter(it -> !it.equals("Next")).collect(toSet());
    return edges.stream()
        .flatMap(edge -> {
          var taken = driver.command(edge).call().name();
          return edge.step.calls().stream()
              .map(ActionCall::name)
              .takeWhile(it -> !it.equals(taken))
              .filter(actions::contains)
              .map(it ->
                  "%s performs some steps of %s by %s(): if that is a helper, make it private."
                      .formatted(driver.name(), it, DriverClass.methodName(taken)));
        });
  }

  /// Returns what should serve only one action: a method, or a call of `perform` in one state.
  private static Object served(Edge edge, Command command) {
    return command.isGeneral() ? List.of(edge.from, command.call()) : command.method();
  }
}
