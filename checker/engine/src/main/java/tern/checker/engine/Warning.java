package tern.checker.engine;

import java.util.List;
import java.util.stream.Collectors;

/// A reason to doubt a result, which does not change the verdict.
///
/// @param text a sentence without its full stop
/// @param outlastsViolation whether the warning matters even if a violation was found. It does if
///   the violation may be false or may not repeat, for example because of threads.
/// @param isOfAbsence whether it says that no walk did something, which further walks may refute
@Internal
public record Warning(String text, boolean outlastsViolation, boolean isOfAbsence) {
  /// Returns a reason why a check may have missed a violation.
  public static Warning of(String text) {
    return new Warning(text, /* outlastsViolation= */ false, /* isOfAbsence= */ false);
  }

  public static Warning ofAbsence(String text) {
    return new Warning(text, /* outlastsViolation= */ false, /* isOfAbsence= */ true);
  }

  public static List<Warning> all(List<String> texts) {
    return texts.stream().map(Warning::of).toList();
  }

  /// Returns a warning that also casts doubt on a violation.
  public static Warning lasting(String text) {
    return new Warning(text, /* outlastsViolation= */ true, /* isOfAbsence= */ false);
  }

  /// Returns the warning as it stands among other lines of text.
  public String line() {
    return "Warning: " + text;
  }

  /// Returns the [#line] with a full stop.
  public String sentence() {
    return line() + ".";
  }

  /// Returns the [#sentence] of each text, with a line break.
  public static String sentences(List<String> texts) {
    return all(texts).stream().map(it -> it.sentence() + "\n").collect(Collectors.joining());
  }
}
