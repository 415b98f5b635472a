package tern.engine.text;

import java.util.List;

/// A message that accompanies a result. A *note* describes a result that is true as stated. A
/// *doubt* says that the search may have hidden a violation, and prevents a pass.
///
/// @param text a sentence without its full stop. That of a doubt ends in its remedy.
/// @param names the names that a user must skip to accept a doubt; empty if that is not possible
/// @param outlastsViolation whether the message matters even if a violation was found. It does if
///   the violation may be false or may not repeat, for example because of threads.
/// @param isOfAbsence whether it says that no walk did something, which further walks may refute
public record Warning(
    String text,
    boolean isDoubt,
    List<String> names,
    boolean outlastsViolation,
    boolean isOfAbsence) {
  public static Warning note(String text) {
    return new Warning(
        text,
        /* isDoubt= */ false,
        List.of(),
        /* outlastsViolation= */ false,
        /* isOfAbsence= */ false);
  }

  public static List<Warning> notes(List<String> texts) {
    return texts.stream().map(Warning::note).toList();
  }

  public static Warning doubt(Doubt kind, String text) {
    return doubtAbout(List.of(kind.toString()), text);
  }

  /// Returns the doubt that some properties are left open.
  public static Warning doubtAbout(List<String> properties, String text) {
    return new Warning(
        text,
        /* isDoubt= */ true,
        List.copyOf(properties),
        /* outlastsViolation= */ false,
        /* isOfAbsence= */ false);
  }

  /// Returns a doubt that cannot be skipped, such as that of a limit.
  public static Warning unfinished(String text) {
    return doubtAbout(List.of(), text);
  }

  /// Returns this message as one that [#outlastsViolation].
  public Warning lasting() {
    return new Warning(text, isDoubt, names, /* outlastsViolation= */ true, isOfAbsence);
  }

  /// Returns this message as one that [#isOfAbsence].
  public Warning ofAbsence() {
    return new Warning(text, isDoubt, names, outlastsViolation, /* isOfAbsence= */ true);
  }

  /// Returns this message as a note, for a doubt that the user has skipped.
  public Warning asNote() {
    return new Warning(text, /* isDoubt= */ false, List.of(), outlastsViolation, isOfAbsence);
  }

  /// Returns the message as it stands among other lines of text.
  public String line() {
    return (isDoubt ? "Not decided: " : "Warning: ") + text;
  }

  /// Returns the [#line] with a full stop.
  public String sentence() {
    return line() + ".";
  }

  public static List<String> texts(List<Warning> warnings) {
    return warnings.stream().map(Warning::text).toList();
  }

  /// Prints this warning on standard error, with its invisible characters escaped.
  public void print() {
    System.err.println(Plain.of(sentence()));
  }
}
