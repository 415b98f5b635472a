package tern.tools.mutants;

/// The outcome of running a mutant on the models.
///
/// @param model the smallest model with this result
/// @param detail the violated property or assertion, the exception, or the missed goal; empty for
///   other results
record Outcome(Result result, String model, String detail) {
  static final Outcome UNREACHED = new Outcome(Result.UNREACHED, "", "");

  /// The result of a mutant on one model. Across several models, the result that is declared last
  /// counts.
  enum Result {
    /// The mutated expression is never evaluated.
    UNREACHED,
    /// The mutant does not change the state graph.
    UNCHANGED,
    /// The state graph changes, but no property is violated.
    SILENT,
    /// The state graph exceeds the size limit, and no property is violated within that limit.
    GROWS,
    /// The model misses an action or goal that the manifest requires it to reach.
    GOAL,
    /// The mutated kernel throws an exception.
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
