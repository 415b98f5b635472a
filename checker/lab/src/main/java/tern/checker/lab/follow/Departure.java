package tern.checker.lab.follow;

import java.util.Locale;

/// The ways in which Ceph can depart from the kernel without the run being lost. `docs/scope.md`
/// explains each.
public enum Departure {
  STEP_ORDER("Ceph takes a step before a continuation that the kernel must run first"),
  MESSAGE_ORDER("a message overtakes one that the kernel sent earlier"),
  JOURNAL_ORDER("a sync of the journal ends before an earlier sync or entry"),
  LATE_STEP("Ceph puts off work that the kernel does at once"),
  EXTRA_TRIM("Ceph drops a replica that the kernel must keep"),
  EXTRA_REFUSAL("Ceph gives a migration up for a lock or pin that the kernel gets"),
  REPLICA_STATE("a replica, its nonce or its list of holders differs"),
  UNDELIVERED("a running rank never handles a message"),
  OTHER_CRASH("Ceph crashes in a step in which the kernel fails no assertion");

  final String meaning;

  Departure(String meaning) {
    this.meaning = meaning;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
