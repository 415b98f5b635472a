package tern.engine.simulator;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import tern.engine.reflect.TypeCases;
import tern.engine.text.Doubt;
import tern.engine.text.Warning;
import tern.engine.usercode.ThrowSite;
import tern.engine.verdict.Checklist;
import tern.engine.verdict.Checklist.Kind;

/// Notes which steps, timers, faults and types of message a simulation has, and which of them any
/// walk has seen. Thread-safe.
public final class SimulationChecklists {
  /// Each way in which a task has failed. It is ticked once any walk reads the result.
  public final Checklist failures = new Checklist();

  private final Checklist actions = new Checklist();

  /// The description of each class of task that an executor has got with a delay.
  private final Map<Class<?>, String> tasks = new ConcurrentHashMap<>();

  /// The name among the `failures` for each class of task and class of exception.
  private final Map<List<Class<?>>, String> failureNames = new ConcurrentHashMap<>();

  private final Set<Class<?>> sent = ConcurrentHashMap.newKeySet();

  /// The classes and enum constants of the messages that a handler has received.
  private final Set<Object> received = ConcurrentHashMap.newKeySet();

  /// Returns a doubt for each of some [#failures] that nobody has read.
  public static List<Warning> doubts(Checklist failures) {
    return failures.missing().stream()
        .map(it -> Warning.doubt(Doubt.UNREAD_EXCEPTIONS, it))
        .toList();
  }

  /// Notes that the code has set a timer, declared a step, or allowed a fault.
  void noteOffered(String label) {
    actions.expect(firstWord(label));
  }

  void noteBudget(String name) {
    actions.expect(Kind.BUDGET, name);
  }

  void noteAttached(String budget) {
    actions.tick(Kind.BUDGET, budget);
  }

  void noteTaken(EnabledStep step) {
    boolean isLabelled = step.from() == null && !step.label().isEmpty();
    actions.tick(isLabelled ? firstWord(step.label()) : step.verb());
  }

  /// Returns a label without any number or parameter, of which there may be many. A word may have
  /// underscores and hyphens between its letters.
  private static String firstWord(String label) {
    int end = 0;
    for (int at = 0; at < label.length(); at++) {
      if (Character.isLetter(label.charAt(at))) {
        end = at + 1;
      } else if (label.charAt(at) != '_' && label.charAt(at) != '-') {
        break;
      }
    }
    return end == 0 ? label : label.substring(0, end);
  }

  void noteScheduled(Class<?> task, Supplier<String> description) {
    actions.expect(tasks.computeIfAbsent(task, _ -> description.get()));
  }

  void noteExpired(Class<?> task) {
    actions.tick(tasks.getOrDefault(task, ""));
  }

  /// Notes a task's exception, and returns its name for [#noteRead]. That has the first place that
  /// threw, since compiled code may throw without a stack trace.
  String noteFailure(Class<?> task, Throwable thrown) {
    var name =
        failureNames.computeIfAbsent(
            List.of(task, thrown.getClass()),
            _ ->
                thrown.getClass().getSimpleName()
                    + ThrowSite.frames(thrown).stream()
                        .findFirst()
                        .map(it -> " at " + it)
                        .orElse(""));
    failures.expect(Kind.FAILURE, name);
    return name;
  }

  void noteRead(String failure) {
    failures.tick(Kind.FAILURE, failure);
  }

  void noteSent(Object message) {
    var type = message instanceof Enum<?> it ? it.getDeclaringClass() : message.getClass();
    if (!sent.contains(type)) {
      sent.add(type);
    }
  }

  void noteReceived(Object message) {
    var kind = message instanceof Enum ? message : message.getClass();
    if (!received.contains(kind)) {
      received.add(kind);
    }
  }

  /// Returns all that has been noted since the last call, apart from the `failures`.
  public Checklist takeActions() {
    sent.stream()
        .filter(it -> it.isRecord() || it.isEnum())
        .flatMap(TypeCases::withSiblings)
        .forEach(it -> actions.expect(Kind.MESSAGE, it));
    received.forEach(it ->
        actions.tick(
            Kind.MESSAGE, it instanceof Class<?> type ? type.getSimpleName() : it.toString()));
    sent.clear();
    received.clear();
    return actions.take();
  }
}
