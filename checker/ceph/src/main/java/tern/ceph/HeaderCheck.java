package tern.ceph;

import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tern.ceph.explain.HeaderValidation;
import tern.ceph.model.claims.PropertyStatus.Status;
import tern.ceph.model.file.Manifest.Protocol;
import tern.ceph.trace.format.EnabledRepairs;
import tern.ceph.verify.liveness.TraceEnding;
import tern.tla.trace.Trace;
import tern.tla.trace.TraceFormatException;
import tern.tla.trace.TraceHeader;
import tern.tla.trace.ValuePath;

/// Compares the header of a stored trace with the model on which the trace is replayed.
record HeaderCheck(CephBinding ceph) {
  /// Whether a header describes the model. It does not if command-line options have changed the
  /// model.
  boolean describesModel(TraceHeader stored) {
    var head = ceph.head();
    return (stored.model() == null || fileName(stored.model()).equals(fileName(head.model())))
        && hasRepairsOf(stored)
        && stored.set().equals(head.set());
  }

  /// Whether the repairs are those that a header names, or that it named in an earlier release.
  private boolean hasRepairsOf(TraceHeader stored) {
    var head = ceph.head();
    var repairs = Set.copyOf(head.repairs());
    var protocol =
        stored.protocol() == null ? head.protocol() : Protocol.withoutAlias(stored.protocol());
    return Objects.equals(protocol, head.protocol())
        ? Set.copyOf(stored.repairs()).equals(repairs)
        : Protocol.SOUND.toString().equals(protocol)
            && EnabledRepairs.formerlySound().stream().map(Set::copyOf).anyMatch(repairs::equals);
  }

  /// Returns a model's name without its directories, which depend on where the trace is stored.
  private static String fileName(@Nullable String model) {
    return String.valueOf(model).replaceFirst("(?s).*/", "");
  }

  /// Throws unless `behaviour` ends in the violation that is named in the header of `trace`, or
  /// that header describes another model.
  void requireViolation(Trace trace, ValuePath behaviour) {
    if (!describesModel(trace.head())) {
      return;
    }
    var violated = trace.head().violates();
    if (violated != null && TraceEnding.properties().contains(violated)) {
      requireLivenessViolation(trace, behaviour, violated);
    } else if (violated != null && ceph.file().properties().invariantNames().contains(violated)) {
      requireOwnViolation(trace, behaviour, violated);
    } else {
      HeaderValidation.requireViolation(trace, ceph.model(), behaviour);
    }
  }

  private void requireOwnViolation(Trace trace, ValuePath behaviour, String invariant) {
    if (ceph.evaluableIn(trace, _ -> {}).replayed(behaviour).status(invariant) == Status.SAMPLED) {
      throw new TraceFormatException(
          trace.file(),
          trace.line(),
          "violates: " + invariant + " holds in every state of the trace");
    }
  }

  private void requireLivenessViolation(Trace trace, ValuePath behaviour, String property) {
    var found =
        new TraceEnding(ceph.model(), Set.of(), ceph.repairs(behaviour))
            .of(behaviour.withoutStuttering());
    if (!found.violated().contains(property)) {
      throw new TraceFormatException(
          trace.file(), trace.line(), "violates: " + property + " holds: " + found.headline());
    }
  }
}
