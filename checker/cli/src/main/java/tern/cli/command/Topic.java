package tern.cli.command;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// The heading under which the help lists an option. An option without it is under "Options".
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.FIELD, ElementType.METHOD})
public @interface Topic {
  Heading value();

  /// The headings, in the order of the help.
  enum Heading {
    OPTIONS("Options"),
    MODEL("Model"),
    CEPH("Ceph"),
    CLUSTER("Cluster"),
    FAULTS("Faults"),
    SEARCH("Search"),
    LIMITS("Limits"),
    TLC("TLC"),
    SPARK("Spark"),
    SAVED_STATE("Saved state"),
    OUTPUT("Output"),
    GENERAL("General");

    private final String text;

    Heading(String text) {
      this.text = text;
    }

    @Override
    public String toString() {
      return text;
    }
  }
}
