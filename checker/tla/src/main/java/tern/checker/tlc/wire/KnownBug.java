package tern.checker.tlc.wire;

/// A bug that makes the bundled TLC give a wrong result without an error.
public enum KnownBug {
  LAZY_SEQUENCE(1145, "a function that is updated with EXCEPT and then used as a sequence"),
  LAZY_UPDATES(1302, "a second EXCEPT on a function that it evaluates lazily"),
  FUNCTION_SETS(1407, "the equality of two sets of functions if a domain or a range is empty"),
  PRIMED_LAMBDA(
      725, "ENABLED or fairness of an instantiated action with a primed variable in a LAMBDA"),
  STRONG_FAIRNESS(742, "a quantifier that yields more than 30 strong fairness conditions"),
  CONSTANT_TEMPORAL(604, "<> or ~> applied to a constant"),
  ALWAYS_IN_SPEC(525, "a specification with a conjunct []P, where P is a state predicate"),
  PRINTED_MERGE(726, "a function that is built with @@ and then printed");

  private final int issue;
  private final String construct;

  KnownBug(int issue, String construct) {
    this.issue = issue;
    this.construct = construct;
  }

  /// Returns the number of the bug in the tracker of tlaplus/tlaplus.
  public int issue() {
    return issue;
  }

  /// Returns a description of the construct that the bug affects.
  public String construct() {
    return construct;
  }
}
