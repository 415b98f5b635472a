package tern.engine.report;

import java.util.List;
import java.util.Map;

/// A state whose variables are known only at run time, and which supplies its own texts for
/// diagrams and the browser page.
public interface SelfDescribing {
  /// Returns the text of each part of this state by its name, in the order of display.
  Map<String, String> fields();

  /// Returns the value of each variable, made of the JDK's numbers, strings, lists and maps.
  Map<String, Object> plainVariables();

  /// Returns a line for each difference between this state and `next`, which has the same class.
  List<String> changesTo(SelfDescribing next);
}
