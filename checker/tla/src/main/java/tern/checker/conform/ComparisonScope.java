package tern.checker.conform;

import java.util.ArrayList;
import java.util.List;
import tern.engine.Internal;
import tern.engine.text.Plain;
import tern.engine.text.Text;
import tern.engine.text.Warning;

/// The scope of a comparison: the properties that it covered or left out, and the TLC that
/// evaluated the spec. No comparison covers fairness or temporal properties.
///
/// @param tlcVersion the version of TLC; empty if the caller of [Conformance] ran TLC itself
/// @param compared the properties that were compared in every state
/// @param javaOnly the properties for which the spec has no state predicate, apart from `temporal`
/// @param specOnly the properties that only the spec has: those that its configuration names, and
///   the parameterless state or temporal formulas that nothing uses
/// @param temporal the properties that both sides have, but whose formula in the spec is about
///   steps or behaviours
/// @param checkedByTlc the properties of the configuration that hold in the spec
/// @param notes one line for each entry of the configuration that was left out or that changes the
///   spec, for each other limit of the comparison, and for each inferred tuple or tag
/// @param warnings the warnings that TLC has printed
/// @param otherWarnings all doubts and notes, each a sentence without its full stop
public record ComparisonScope(
    String tlcVersion,
    List<String> compared,
    List<String> javaOnly,
    List<String> specOnly,
    List<String> temporal,
    List<String> checkedByTlc,
    List<String> notes,
    List<String> warnings,
    List<String> otherWarnings) {

  /// The note on a comparison that ignores the names of steps.
  static final String WITHOUT_NAMES =
      "the names of steps were not compared, nor were steps that change nothing";

  private static final String EVALUATED = "Tern's evaluator computed the spec's graph";

  private static final String UNKNOWN_VERSION = "";

  public ComparisonScope {
    compared = List.copyOf(compared);
    javaOnly = List.copyOf(javaOnly);
    specOnly = List.copyOf(specOnly);
    temporal = List.copyOf(temporal);
    checkedByTlc = List.copyOf(checkedByTlc);
    notes = List.copyOf(notes);
    warnings = List.copyOf(warnings);
    otherWarnings = List.copyOf(otherWarnings);
  }

  /// Returns a scope of which only the compared properties are known.
  static ComparisonScope of(List<String> compared) {
    return new ComparisonScope(
        UNKNOWN_VERSION,
        compared,
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of());
  }

  /// Returns the note on a graph of which TLC has recomputed `sample` states; none if that is 0.
  @Internal
  public static List<String> evaluated(int sample) {
    return sample == 0
        ? List.of()
        : List.of(EVALUATED + ", and TLC agrees on " + Text.count(sample, "state"));
  }

  /// Returns a copy that does not name TLC's version.
  @Internal
  public ComparisonScope withoutVersion() {
    return new ComparisonScope(
        UNKNOWN_VERSION,
        compared,
        javaOnly,
        specOnly,
        temporal,
        checkedByTlc,
        notes,
        warnings,
        otherWarnings);
  }

  /// Returns the lines that accompany equal graphs.
  ///
  /// @param java the name for the Java side in the text, such as `kernel`
  public List<String> lines(String java) {
    var lines = new ArrayList<String>();
    if (compared.isEmpty()) {
      lines.add("No property was compared");
    }
    addIfAny(lines, "In every state they agree on ", compared.stream().sorted().toList());
    addIfAny(lines, "Not compared, only in the " + java + ": ", javaOnly);
    addIfAny(lines, "Not compared, only in the spec: ", specOnly);
    lines.add(
        "Not compared: fairness and temporal properties"
            + (temporal.isEmpty() ? "" : " (" + Plain.of(String.join(", ", temporal)) + ")"));
    boolean isEvaluated = notes.stream().anyMatch(it -> it.startsWith(EVALUATED));
    addIfAny(lines, (isEvaluated ? "Checked" : "TLC checked") + " in the spec: ", checkedByTlc);
    lines.addAll(caveats());
    return lines;
  }

  /// Returns the lines that accompany any result: the notes, TLC's version, and the warnings.
  public List<String> caveats() {
    var lines = new ArrayList<String>();
    notes.forEach(note -> lines.add("note: " + Plain.of(note)));
    otherWarnings.forEach(warning -> lines.add(Warning.note(Plain.of(warning)).line()));
    if (!tlcVersion.equals(UNKNOWN_VERSION)) {
      lines.add("TLC " + tlcVersion);
    }
    return lines;
  }

  private static void addIfAny(List<String> lines, String heading, List<String> names) {
    if (!names.isEmpty()) {
      lines.add(heading + Plain.of(String.join(", ", names)));
    }
  }
}
