package tern.engine.system;

/// A protocol whose evaluation can fail in some states, as that of a TLA+ spec does. Such an error
/// ends a search, but the violations before and beside it are still reported.
public interface Fallible {
  /// Lets the protocol go on where it cannot be evaluated, so that the traces around the error can
  /// be drawn.
  void tolerateErrors();
}
