package tern.engine.trace;

import java.util.regex.Pattern;
import tern.engine.actors.StableText;
import tern.engine.text.Plain;

/// The title of a step on the browser page, such as `Send(1)` or `Send(1)~2`. The page's address
/// lists titles with semicolons between them, and white space in a title is ignored.
///
/// @param name the name of the step's event
/// @param occurrence the number, from 1, that distinguishes the steps of a state with that name
public record StepTitle(String name, int occurrence) {
  private static final Pattern SPACE = Pattern.compile("(?U)\\s");

  private static final Pattern NUMBERED = Pattern.compile(".*~\\d+");

  /// The name of an event whose own name is blank.
  private static final String UNNAMED = "Step";

  /// Returns the name by which titles refer to an event.
  static String nameOf(Object event) {
    var name = escaped(StableText.name(event)).strip();
    return withoutSpaces(name).isEmpty() ? UNNAMED : name;
  }

  /// Returns a text in visible characters, and without the semicolons that separate titles.
  public static String escaped(String text) {
    return Plain.of(text).replace(';', ',');
  }

  /// Whether two texts are the same title, apart from white space.
  public static boolean areSame(String one, String other) {
    return withoutSpaces(one).equals(withoutSpaces(other));
  }

  /// Returns a title in the form in which titles are compared.
  static String withoutSpaces(String title) {
    return SPACE.matcher(title).replaceAll("");
  }

  /// Whether a title ends with the number of an outcome.
  public static boolean isNumbered(String title) {
    return NUMBERED.matcher(withoutSpaces(title)).matches();
  }

  /// Returns a name with this title's number, even if that is 1.
  public String withNumber(String name) {
    return name + "~" + occurrence;
  }

  /// Whether an earlier step of the same state has the same name.
  public boolean isRepeated() {
    return occurrence > 1;
  }

  /// Returns the title as the page writes it.
  public String text() {
    return isRepeated() ? withNumber(name) : name;
  }
}
