package tern.checker.mutants;

/// What became of a mutant.
///
/// @param model the smallest model with this result
/// @param detail the property, assertion, exception or goal; empty for other results
record Outcome(Result result, String model, String detail) {
  static final Outcome UNREACHED = new Outcome(Result.UNREACHED, "", "");

  /// Of the results on several models, the last in this order counts.
  enum Result {
    /// The site is never evaluated.
    UNREACHED,
    /// The state graph is the same.
    UNCHANGED,
    /// The graph differs, and nothing fails.
    SILENT,
    /// The graph outgrows its limit, and nothing fails up to there.
    GROWS,
    /// An action or a goal that the manifest demands is not reached any more.
    GOAL,
    /// Java throws an exception.
    THROWS,
    /// A property is violated.
    CAUGHT
  }

  boolean isCaught() {
    return result == Result.CAUGHT;
  }

  boolean altersGraph() {
    return result.compareTo(Result.UNCHANGED) > 0;
  }

  Outcome or(Outcome other) {
    return other.result.compareTo(result) > 0 ? other : this;
  }

  String line() {
    return String.join("\t", result.name(), model, detail);
  }

  static Outcome parse(String line) {
    var fields = line.split("\t", -1);
    return new Outcome(Result.valueOf(fields[0]), fields[1], fields[2]);
  }
}
