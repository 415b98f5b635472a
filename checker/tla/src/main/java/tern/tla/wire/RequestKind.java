package tern.tla.wire;

/// The kinds of frame that the parent sends to the child JVM. The kind is the frame's first byte.
public final class RequestKind {
  /// Starts a model check. Contains a [SpecLocation], the number of workers, whether to check for
  /// deadlocks, and whether a [GraphRequest] follows.
  public static final int CHECK = 1;

  /// Starts a service that answers requests. Contains a [SpecLocation], the number of threads, and
  /// whether to check the assumptions.
  public static final int SERVE = 2;

  /// Requests all initial states. Contains the request's number.
  public static final int INITIAL = 3;

  /// Requests the successors of states. Contains the request's number, the count of states, and the
  /// states.
  public static final int EXPAND = 4;

  /// Requests the values of constants and operators. Contains the request's number, the names, and
  /// the states in which to evaluate them; none for constants.
  public static final int EVALUATE = 5;

  /// Like [#EXPAND], but also requests the actions that each step calls, and whether the
  /// constraints admit it. A [StepDetail] and a random seed follow the request's number.
  public static final int EXPAND_DETAILED = 6;

  /// Requests the spec's operators and actions. Contains the request's number.
  public static final int OUTLINE = 7;

  /// Requests the successors by one action. Contains the request's number, the action's index, and
  /// a list of one state.
  public static final int EXPAND_ACTION = 9;

  /// Requests the properties that each step from a state, or an initial state, violates. Contains
  /// the request's number, the names of the properties, and a list of the state and its successors,
  /// or of the initial state alone.
  public static final int CHECK_STEP = 10;

  /// Changes constants, and requests the spec's variables and actions. Contains the request's
  /// number, the names, and the values.
  public static final int SET_CONSTANTS = 11;

  /// Requests the roles of the operators in the next-state relation. Contains the request's number.
  public static final int ROLES = 12;

  /// Requests a line about the part of an invariant that is false in a state. Contains the
  /// request's number, the name, and a list of one state.
  public static final int FAILING_PART = 16;

  /// Requests a [PropertyShape] for each of some properties. Contains the request's number and the
  /// names.
  public static final int SHAPES = 17;

  /// Requests for each `~>` of some properties whether its premise is true in one of some states.
  /// Contains the request's number, the names, and the states.
  public static final int PREMISES = 18;

  /// Requests the spec's formulas, for Tern's own evaluator. Contains the request's number and an
  /// [ExportRequest].
  public static final int EXPORT = 19;

  /// Requests whether a name in a state is a model value. Contains the request's number and a
  /// [NameUse].
  public static final int IS_MODEL_VALUE = 20;

  /// Requests the guards at which the actions fail in a state. Contains the request's number and a
  /// list of one state.
  public static final int FALSE_GUARDS = 21;

  private RequestKind() {}
}
