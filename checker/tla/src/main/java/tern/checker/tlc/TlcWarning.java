package tern.checker.tlc;

/// A warning that a spec uses a construct on which the chosen TLC is known to give wrong results.
/// It does not say that this result is wrong.
///
/// @param module the module that contains the construct
/// @param line the line on which the construct begins
/// @param construct a description of the construct
/// @param issue the number of the bug in the tracker of tlaplus/tlaplus
public record TlcWarning(String module, int line, String construct, int issue) {
  /// Returns the warning as one line that says where, what, and what to do.
  @Override
  public String toString() {
    return "%s.tla:%s: this TLC can be wrong about %s (tlaplus issue %s): use a TLC that has the fix, with --tlc or SameGraph.tlc"
        .formatted(module, line, construct, issue);
  }
}
