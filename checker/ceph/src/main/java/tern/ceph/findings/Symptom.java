package tern.ceph.findings;

import java.util.Locale;

/// The symptom that a cluster's operator would see if a bug ([Finding]) occurred.
public enum Symptom {
  ABORT("a rank aborts", "A rank aborts, and a standby takes over."),
  CLIENT_ABORT(
      "a client aborts",
      "The client process aborts, and every access to its mounts fails until they are remounted. Data that it has not written back is lost."),
  OFFLINE(
      "the file system is offline", "A rank aborts at every start: the file system stays offline."),
  LOSS(
      "a crash takes a rank offline",
      "Nothing, unless the new authority crashes moments later. Each standby that takes over then dies in rejoin, and the rank does not come back."),
  LOST_FILE(
      "an outage, or a lost file",
      "A rank aborts in rejoin, and so does each standby that takes over. After a restart of all ranks, either the file system stays offline, or it comes up without files that were fsynced, and reports no damage."),
  UNREACHABLE(
      "a directory becomes unreachable",
      "A rank aborts in rejoin, and so does the standby that takes over. After a restart of all ranks, they are active, but forward each request in one directory in a circle."),
  HANG(
      "a directory hangs",
      "Requests in the directory wait, and the freeze does not end by itself. The cluster reports a health warning about slow requests."),
  STALL(
      "a directory hangs for a minute",
      "Requests in the directory wait until a client's session goes stale, which takes a minute by default."),
  RECOVERY(
      "a recovery never ends",
      "A rank stays in resolve or rejoin, and the file system stays degraded."),
  STOP(
      "a rank never stops",
      "A rank that should stop, for example after max_mds is lowered, stays in the stopping state."),
  EVICTION(
      "a client is evicted",
      "A well-behaved client is evicted: it loses its mount and any data that it has not written back."),
  SESSION(
      "a session cannot be closed",
      "The client's session can be neither closed nor evicted at the rank that imported the subtree."),
  UNMOUNT(
      "an unmount stalls",
      "The client's unmount waits until libcephfs gives up after 30 seconds, and the rank keeps the session. Ceph 14.2.9 has no such timeout."),
  SPARED(
      "an evicted client stays",
      "The eviction reports success, but one rank keeps the client's session and caps. Other clients may wait for those caps."),
  STALE_CAP(
      "a client has a stale cap",
      "A client uses a file with a cap that no rank tracks: it may read stale data. If that is its auth cap, its changes to the file's metadata are dropped."),
  LOST_WRITE(
      "an fsynced write is lost",
      "Two clients write one file, and the rank knows of only one. The other's older, buffered write later overwrites data that were fsynced, and no call returns an error."),
  STALE_REPLICA(
      "a rank has a stale replica",
      "A rank keeps a replica that its authority does not list. No lock reaches that replica, so the rank may answer from outdated metadata."),
  KEPT_CAP(
      "a lost cap blocks others",
      "Other clients may wait up to a minute for a file: the rank is revoking a cap that the client no longer holds. Unless the client contacts that rank again, it is evicted after five minutes."),
  NO_AUTH_CAP(
      "a client has no auth cap",
      "A client has a cap on a file, but does not know that it comes from the authority, which must receive all changes to the file's metadata. By Reef's source, the client then aborts if it has dirty metadata or a snapshot to flush, and otherwise does not mark a new change as dirty."),
  LOST_CAPS(
      "a client loses its caps",
      "A client loses its caps for some seconds, along with any metadata that it has not flushed."),
  NEW_CAP(
      "a client asks for a cap again",
      "Almost nothing: the client asks for a new cap when it next uses the file."),
  QUEUE(
      "queued exports wait", "Load is not rebalanced until the rank is asked for another export.");

  private final String summary;
  private final String sentence;

  Symptom(String summary, String sentence) {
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

  /// Whether a standby that takes over the rank dies too.
  public boolean keepsRankDown() {
    return this == OFFLINE || this == LOSS || this == LOST_FILE || this == UNREACHABLE;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
