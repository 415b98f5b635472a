package tern.binding.report;

/// A test case of the JUnit report: the result of one property in one model.
///
/// @param name the name of the property or assertion
/// @param message the reason for the outcome; may be empty if the test case passed
public record PropertyCase(String name, Outcome outcome, String message) {
  /// The possible outcomes of a test case in JUnit XML.
  public enum Outcome {
    PASSED,
    FAILURE,
    ERROR,
    SKIPPED
  }
}
