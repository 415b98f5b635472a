package tern.checker.findings;

import java.util.Locale;

/// What the operator of a cluster sees of a finding.
public enum Effect {
  ABORT("a rank aborts", "A rank aborts, and a standby takes over."),
  CLIENT_ABORT(
      "a client aborts",
      "The client process ends, and its mounts with it: each access fails until they are mounted again. What it has not written back is lost."),
  OFFLINE(
      "the file system is offline",
      "A rank aborts at every start: the file system is offline until the rank's journal is repaired."),
  LOSS(
      "a crash loses a directory",
      "Nothing, unless the new owner crashes within moments: then no rank owns the directory any more."),
  HANG(
      "a directory hangs",
      "Requests in the directory wait until the rank that freezes it is restarted. The cluster's health warns of slow requests."),
  RECOVERY(
      "a recovery never ends",
      "A rank stays in resolve or rejoin, and the file system degraded, until the rank is restarted."),
  STOP(
      "a rank never stops",
      "A rank that is to stop, for example as max_mds is lowered, stays in stopping until it is restarted."),
  EVICTION(
      "a client is evicted",
      "A client that has done nothing wrong is evicted: it loses its mount and what it has not written back."),
  SESSION(
      "a session cannot be closed",
      "The client's session can be neither closed nor evicted until the rank that imported the tree is restarted."),
  UNMOUNT(
      "an unmount hangs",
      "The client's unmount does not return until the client is evicted or killed."),
  SPARED(
      "an evicted client stays",
      "The eviction reports success, but one rank keeps the client's session and caps for as long as the client renews them. Other clients may wait for those caps."),
  STALE_CAP(
      "a client has a stale cap",
      "A client uses a file with a cap that no rank knows: it may read old data, and its changes to the file's metadata are dropped."),
  KEPT_CAP(
      "a lost cap blocks others",
      "Other clients may wait for a file: the rank wants a cap back that the client no longer has."),
  NO_AUTH_CAP(
      "a client has no auth cap",
      "A client has a cap on a file, but does not know that it is from the owner, to which changes of the file's metadata must go."),
  NEW_CAP(
      "a client asks for a cap again",
      "Hardly anything: the client asks for a new cap when it next uses the file."),
  QUEUE(
      "queued exports wait", "Load stays where it is until the rank is to export something else.");

  private final String summary;
  private final String sentence;

  Effect(String summary, String sentence) {
    this.summary = summary;
    this.sentence = sentence;
  }

  /// In a few words, for a list.
  public String summary() {
    return summary;
  }

  /// What there is to see, in whole sentences.
  public String sentence() {
    return sentence;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
