package tern.checker.findings;

import java.util.Locale;

/// The symptom that a cluster's operator would see if a bug ([Finding]) occurred.
public enum Effect {
  ABORT("a rank aborts", "A rank aborts, and a standby takes over."),
  CLIENT_ABORT(
      "a client aborts",
      "The client process aborts, and every access to its mounts fails until they are remounted. Data that it has not written back is lost."),
  OFFLINE(
      "the file system is offline",
      "A rank aborts at every start: the file system is offline until the rank's journal is repaired."),
  LOSS(
      "a crash loses a directory",
      "Nothing, unless the new authority crashes moments later; the directory then has no authority."),
  HANG(
      "a directory hangs",
      "Requests in the directory wait until the rank that holds the freeze is restarted. The cluster reports a health warning about slow requests."),
  RECOVERY(
      "a recovery never ends",
      "A rank stays in resolve or rejoin, and the file system stays degraded, until the rank is restarted."),
  STOP(
      "a rank never stops",
      "A rank that should stop, for example after max_mds is lowered, stays in the stopping state until it is restarted."),
  EVICTION(
      "a client is evicted",
      "A well-behaved client is evicted: it loses its mount and any data that it has not written back."),
  SESSION(
      "a session cannot be closed",
      "The client's session can be neither closed nor evicted until the rank that imported the subtree is restarted."),
  UNMOUNT(
      "an unmount hangs",
      "The client's unmount does not return until the client is evicted or killed."),
  SPARED(
      "an evicted client stays",
      "The eviction reports success, but one rank keeps the client's session and caps for as long as the client renews them. Other clients may wait for those caps."),
  STALE_CAP(
      "a client has a stale cap",
      "A client uses a file with a cap that no rank tracks: it may read stale data, and its changes to the file's metadata are dropped."),
  KEPT_CAP(
      "a lost cap blocks others",
      "Other clients may wait for a file: the rank is revoking a cap that the client no longer holds."),
  NO_AUTH_CAP(
      "a client has no auth cap",
      "A client has a cap on a file, but does not know that it comes from the authority, which must receive all changes to the file's metadata."),
  NEW_CAP(
      "a client asks for a cap again",
      "Almost nothing: the client asks for a new cap when it next uses the file."),
  QUEUE(
      "queued exports wait", "Load is not rebalanced until the rank is asked for another export.");

  private final String summary;
  private final String sentence;

  Effect(String summary, String sentence) {
    this.summary = summary;
    this.sentence = sentence;
  }

  /// Returns the symptom in a few words, for a list.
  public String summary() {
    return summary;
  }

  /// Returns the symptom in full sentences.
  public String sentence() {
    return sentence;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
