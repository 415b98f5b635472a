package tern.engine.report;

/// The diagrams of a failed test, as the cause of its error. jqwik and Maven print the message up
/// to three times, but the cause only once.
public final class Diagram extends Exception {
  private static final long serialVersionUID = 1;

  public Diagram(String text) {
    super(
        "\n" + text,
        /* cause= */ null,
        /* enableSuppression= */ false,
        /* writableStackTrace= */ false);
  }
}
