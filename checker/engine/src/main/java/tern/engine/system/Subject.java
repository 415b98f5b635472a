package tern.engine.system;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tern.engine.text.PrintableText;

/// The system under test as the fuzzer drives it: a current state whose enabled steps are numbered
/// from 0. It must be deterministic: the same steps from the start lead to the same state. Not
/// thread-safe.
///
/// Some kinds of walk need more than every system has. They ask for a `Walker`, or for a
/// `TimedSubject`.
public interface Subject {
  /// The beginning of the name of a violation that [#end] finds.
  String CLOSE = "close()";

  /// The index that stands for no step.
  int NO_STEP = -1;

  /// Returns to the initial state.
  void reset();

  /// Returns the number of enabled steps.
  int steps();

  /// Returns the description of the enabled step with the given index.
  Choice choice(int step);

  /// Returns the step to each initial state, if the first step chooses one of several, or
  /// [#NO_STEP] for one that is known to have no new violation. The stream is lazy and sized, and
  /// the subject must be reset whenever the next step is read.
  default IntStream startsToCheck() {
    return IntStream.empty();
  }

  /// Whether the initial state, in which the subject must be, has a step beyond the [#steps].
  default boolean startsWithUnlistedStep() {
    return false;
  }

  /// Whether a walk may hold back a message while later ones of its channel overtake it.
  default boolean mayHoldMessages() {
    return false;
  }

  /// Whether an enabled step is known to leave the state unchanged.
  default boolean stutters(int step) {
    return false;
  }

  /// Takes the enabled step with the given index.
  void take(int step);

  /// Returns the number of events that the last [#take] has executed.
  default int eventsOfLastStep() {
    return 1;
  }

  /// Whether the last step could not be completed, so that the walk has ended without a result.
  /// Later walks avoid the cause.
  default boolean hasAbandonedWalk() {
    return false;
  }

  /// Returns the names of the properties that the current state or the last step violates. If a
  /// node has failed fatally, the list also has the failure's name.
  List<String> violated();

  /// Returns the exception behind a violation of the step just taken, or null if there is none.
  default @Nullable Throwable exception(String violation) {
    return null;
  }

  /// Ends the current walk and releases its resources. If that fails, [#violated] gains a name that
  /// begins with [#CLOSE]. Does nothing if the walk has ended already.
  default void end() {}

  /// Whether a node has failed fatally, so that no step is enabled.
  boolean hasFailed();

  /// Returns a hash of the abstracted state, as the fuzzer's coverage signal; see [Outline]. It
  /// must be the same in every JVM run.
  long outline();

  /// Returns a hash of one node's state, summarised in more detail than by `outline`, and of the
  /// remaining budget. The fuzzer uses it as a second measure of coverage.
  default long detail(int node) {
    return 0;
  }

  /// Returns the hash that a step adds to the coverage of the state after it.
  default int coverageOf(Choice step) {
    return step.action().hashCode();
  }

  /// Returns the current state of a protocol. Empty for any other system, and until an initial
  /// state is chosen.
  default Optional<Object> state() {
    return Optional.empty();
  }

  /// Returns a snapshot of the current state, or null if states cannot be copied. Snapshots of
  /// equal states are equal.
  @Nullable Object save();

  /// Restores a snapshot from [#save]. Returns false if [#tidy] has invalidated the snapshot.
  boolean restore(Object saved);

  /// Returns an independent instance of the same system, for another thread.
  Subject fork();

  /// Frees cached data if memory is short. This affects every copy made by [#fork]: none may be in
  /// use during the call, and each must be reset or restored afterwards.
  default void tidy() {}

  /// Throws an `InvalidProtocolException` if any state seen so far has been changed in place.
  default void requireUnchanged() {}

  /// Returns the index of the enabled step with the given name, or [#NO_STEP].
  default int find(String name) {
    for (int step = 0; step < steps(); step++) {
      if (choice(step).name().equals(name)) {
        return step;
      }
    }
    return NO_STEP;
  }

  /// Returns the index of the enabled step that a stored name stands for, or [#NO_STEP]. Unlike
  /// [#find], it also accepts the names that earlier releases gave, and a name as [#written] in a
  /// file.
  default int resolve(String stored) {
    int found = find(stored);
    for (int step = 0; found == NO_STEP && step < steps(); step++) {
      found = written(choice(step).name()).equals(stored) ? step : NO_STEP;
    }
    return found;
  }

  /// Returns a step's name as it is written to a file or a terminal: on one line, with a Unicode
  /// escape for each invisible character.
  static String written(String name) {
    return PrintableText.ofStep(name);
  }

  /// Returns the index of the enabled step whose name is `schedule.get(index)`.
  ///
  /// @throws IllegalArgumentException if that step is not enabled
  default int require(List<String> schedule, int index) {
    int step = resolve(schedule.get(index));
    if (step == NO_STEP) {
      throw new IllegalArgumentException(
          "step %s: %s is not enabled; enabled: %s"
              .formatted(
                  index + 1,
                  written(schedule.get(index)),
                  IntStream.range(0, steps()).mapToObj(it -> written(choice(it).name())).toList()));
    }
    return step;
  }

  /// The description of an enabled step, for the scheduler.
  ///
  /// @param name the event with its parameters, unique among the enabled steps
  /// @param action the event without its parameters
  /// @param key a small integer that identifies the name
  /// @param strand a small integer that groups steps for scheduling; all deliveries from one
  ///   channel share it
  /// @param node the node that takes the step; the scheduler assumes that the order of one node's
  ///   steps matters
  /// @param cost the budget counter that the step decrements, or `Move.FREE`
  /// @param owed whether the step is weakly fair; see `Move.owed`
  /// @param from the sender of the message that the step concerns, or [#NO_SENDER]
  record Choice(
      String name,
      String action,
      int key,
      int strand,
      int node,
      int cost,
      boolean owed,
      int from,
      Kind kind) {
    public static final int NO_SENDER = -1;

    /// The kinds of step that a scheduler tells apart.
    public enum Kind {
      PLAIN,
      /// A step that waits for time to pass.
      TIMER,
      FAULT
    }

    /// Describes a plain step without a message.
    public Choice(
        String name, String action, int key, int strand, int node, int cost, boolean owed) {
      this(name, action, key, strand, node, cost, owed, NO_SENDER, Kind.PLAIN);
    }
  }

  /// Returns the violation name under which an exception thrown by the system is reported.
  static String thrown(Throwable e) {
    return "throws " + e.getClass().getSimpleName();
  }
}
