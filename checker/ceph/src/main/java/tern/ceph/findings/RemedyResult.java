package tern.ceph.findings;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/// The result of trying a finding's remedy on real Ceph.
public enum RemedyResult {
  /// The cluster did not serve its file system before the remedy, and did after it.
  WORKED,

  /// The remedy worked, but a recovering rank evicted a client.
  WORKED_WITH_EVICTION,

  /// The cluster did not serve its file system after the remedy either.
  FAILED,

  /// The cluster served its file system without a remedy, so none was tried.
  NOT_NEEDED;

  @JsonValue
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
