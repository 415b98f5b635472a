package tern.checker.tools.rules;

/// A group of related [CoverageRule]s. Reports list the sections in this order.
public enum Section {
  CANCEL("1.8", "cancelling an export"),
  FAILURE("1.9", "failure or stop of a rank, and the outcome"),
  MAPS("1.10", "MDS maps, message delivery, journal"),
  JOURNAL("1.11", "journal entries and replay"),
  RECOVERY("1.12", "resolve and rejoin"),
  CRASH("3.1", "how a rank fails, dropped messages"),
  CANCEL_DETAILS("3.7", "cancelled exports and cache expiry, details"),
  FAILURE_DETAILS("3.8", "failure or stop of a rank, details"),
  RECOVERY_DETAILS("3.9", "journal, resolve and rejoin, details"),
  QUEUE("5.1", "the export queue"),
  SPLIT("5.2", "splitting a large tree"),
  PARTS("5.3", "exporting the parts of a split tree"),
  START("6", "starting an export"),
  STOP("7", "stopping a rank");

  /// The section's permanent identifier, in the JSON of `tern coverage --rows`.
  public final String id;

  public final String title;

  Section(String id, String title) {
    this.id = id;
    this.title = title;
  }
}
