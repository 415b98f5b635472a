package tern.lab.validate;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/// The ways in which Ceph can depart from the kernel without the run being lost.
/// `spec/differences.md` explains each.
public enum DepartureKind {
  STEP_ORDER("Ceph handles a message before a continuation that the kernel must run first"),
  MESSAGE_ORDER("a message overtakes one that the kernel sent earlier"),
  JOURNAL_ORDER("a sync of the journal ends before an earlier sync or entry"),
  SHARED_LOCK("an export needs a lock that only a migration holds in the kernel"),
  CHANGED_PIN("an export pin that was set during the run forbids the rest of a split export"),
  LATE_DIRECTORY("Ceph creates this directory only after an export of its ancestor has begun"),
  REPLICA_STATE("a replica, its nonce or its list of holders differs"),
  UNDELIVERED("a running rank never handles a message"),
  OTHER_CRASH("Ceph crashes in a step in which the kernel fails no assertion");

  /// The departures that the search for a span's steps may make.
  static final Set<DepartureKind> OF_STEPS =
      Collections.unmodifiableSet(
          EnumSet.of(
              STEP_ORDER, MESSAGE_ORDER, JOURNAL_ORDER, SHARED_LOCK, CHANGED_PIN, REPLICA_STATE));

  final String meaning;

  DepartureKind(String meaning) {
    this.meaning = meaning;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
