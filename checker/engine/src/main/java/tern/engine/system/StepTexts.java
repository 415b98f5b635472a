package tern.engine.system;

/// The texts by which a `Walker` sorts a system's steps, so that its walks do not depend on the
/// order in which the system lists them. That order differs between JVMs if it comes from a hash
/// table.
public interface StepTexts<E> {
  /// Returns the whole of a value as text that is the same in every JVM.
  String contents(Object value);

  /// Returns the name of an event's action, which must be the same in every JVM.
  String action(E event);

  /// Returns the name under which earlier releases stored an event.
  String formerName(E event);
}
