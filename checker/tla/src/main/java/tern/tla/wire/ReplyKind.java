package tern.tla.wire;

/// The kinds of frame that the child JVM sends. The kind is the frame's first byte.
public final class ReplyKind {
  /// The spec was loaded. Contains its variables, its actions with their parameters, the
  /// assumptions that were skipped, and the content of a [#REMARKS] frame.
  public static final int READY = 1;

  /// The job failed. Contains a [Fault].
  public static final int FAILED = 2;

  /// A progress report: distinct states, generated states, queue length, depth and milliseconds.
  public static final int PROGRESS = 3;

  /// The result of a model check. Contains the numbers of distinct, generated and initial states,
  /// the depth, the duration in milliseconds, and the [ResultKind].
  public static final int RESULT = 4;

  /// A successful reply: the request's number, then the requested data.
  public static final int ANSWER = 5;

  /// A failed request: its number, a [Fault], and the index of the state that caused it, or
  /// [#NO_STATE].
  public static final int ERROR = 6;

  /// The first frame of a state graph. Contains the spec's variables and actions, as in [#READY],
  /// then its operators, the names that its steps can have, whether it has fairness, and the
  /// initial states.
  public static final int BEGINNING = 7;

  /// A part of the state graph: several states with their outgoing steps. Each entry holds the
  /// values of the predicates that the parent requested, then the state, then its steps. A step is
  /// an action number (see [#FIRST_ACTION]) and a successor state; [#END_OF_STEPS] follows the last
  /// step. If requested, the actions that each step calls follow.
  public static final int GRAPH = 8;

  /// A report that one of the predicates that the parent requested cannot be evaluated. Contains
  /// the state in which it failed, and the [Fault].
  public static final int UNEVALUATED = 9;

  /// Some [Remark]s on the spec. This frame precedes the first result that they concern.
  public static final int REMARKS = 10;

  /// In an [#ERROR] frame, the index that says that none of the request's states is the cause.
  public static final int NO_STATE = -1;

  /// The action number that ends the steps of a state.
  public static final int END_OF_STEPS = 0;

  /// The action number of the spec's first action. The other actions follow in order.
  public static final int FIRST_ACTION = END_OF_STEPS + 1;

  /// In a counterexample, the number of the loop's first state if there is no loop.
  public static final int NO_LOOP = 0;

  private ReplyKind() {}
}
