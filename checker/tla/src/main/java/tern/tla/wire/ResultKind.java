package tern.tla.wire;

/// The kind of result of a TLC check. The child JVM sends the name of one of these enum constants,
/// followed by the data that the comment on that constant lists.
public enum ResultKind {
  /// No error was found; an empty trace follows.
  OK,
  /// An invariant is violated; its name and the trace follow.
  INVARIANT,
  /// An action property is violated; its name and the trace follow.
  STEP_PROPERTY,
  /// A temporal property is violated. The data that follows is the names of all checked properties,
  /// and then the trace, including its loop.
  TEMPORAL,
  /// A state has no successor; the trace follows.
  DEADLOCK,
  /// TLC failed; a [Fault] and a possibly empty trace follow.
  FAULT
}
