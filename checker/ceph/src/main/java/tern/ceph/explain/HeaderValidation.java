package tern.ceph.explain;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tern.ceph.codec.ClusterCodec;
import tern.ceph.codec.CodecException;
import tern.ceph.codec.EventCodec;
import tern.ceph.codec.ModelIdentifiers;
import tern.ceph.trace.describe.KernelMachine;
import tern.ceph.trace.shrink.KernelViolation;
import tern.kernel.Assertion;
import tern.kernel.cluster.Model;
import tern.kernel.invariant.Invariants;
import tern.kernel.invariant.Property;
import tern.support.Suggestions;
import tern.tla.trace.NamedCall;
import tern.tla.trace.RecordedStep;
import tern.tla.trace.Trace;
import tern.tla.trace.TraceFormatException;
import tern.tla.trace.ValuePath;

/// Checks a trace file against its model. The ranks, clients and directories that the file names
/// must exist, and the violation that its header declares must occur. A failed check throws a
/// [TraceFormatException] that gives the line in the file.
public final class HeaderValidation {
  private static final String NO_ASSERTION = "NoAssertionInv";

  private HeaderValidation() {}

  /// Checks that steps and states name only ranks, clients and directories of the model, and that
  /// the declared violation names an existing property or assertion.
  ///
  /// @param more additional names to accept for the violation that the trace's header declares
  public static void requireNames(Trace trace, Model model, Set<String> more) {
    requireViolable(trace, more);
    ModelIdentifiers names = ModelIdentifiers.of(model.shape());
    EventCodec events = EventCodec.among(names);
    ClusterCodec clusters = ClusterCodec.among(names);
    for (int i = 0; i < trace.steps().size(); i++) {
      RecordedStep step = trace.steps().get(i);
      NamedCall call = Objects.requireNonNullElse(step.call(), new NamedCall(NamedCall.INIT));

      try {
        call.parameters().forEach((name, value) -> events.check(call.action(), name, value));
      } catch (CodecException e) {
        throw new TraceFormatException(
            trace.file(), step.line(), call.action() + ": " + e.getMessage());
      }
      try {
        Optional.ofNullable(step.state()).ifPresent(clusters::decode);
      } catch (CodecException e) {
        // A state with other fields is accepted: it may come from another version of the spec.
        if (e.isForeign()) {
          throw new TraceFormatException(
              trace.file(), step.line(), "state " + i + ": " + e.getMessage());
        }
      }
    }
  }

  private static Set<String> violable() {
    Set<String> violable = new TreeSet<>();
    Invariants.mustHold().forEach(property -> violable.add(property.name()));
    for (Assertion assertion : Assertion.values()) {
      violable.add(assertion.toString());
    }
    return violable;
  }

  private static void requireViolable(Trace trace, Set<String> more) {
    String violated = trace.head().violates();
    Set<String> violable = violable();
    violable.addAll(more);
    if (violated != null && !violable.contains(violated)) {
      throw new TraceFormatException(
          trace.file(),
          trace.line(),
          "violates: unknown property or assertion "
              + violated
              + Suggestions.suggestion(violated, violable));
    }
  }

  /// Checks that `behaviour`, the replay of `trace`, ends in the violation that the trace declares.
  public static void requireViolation(Trace trace, Model model, ValuePath behaviour) {
    String violated = trace.head().violates();
    if (violated == null) {
      return;
    }
    List<KernelViolation> violations = violationsAtEnd(model, behaviour);
    if (violations.stream().noneMatch(violation -> isNamed(violation, violated))) {
      throw new TraceFormatException(missingViolation(trace, model, behaviour));
    }
  }

  /// Returns the message for a trace whose replay does not end in the violation that it declares.
  public static String missingViolation(Trace trace, Model model, ValuePath behaviour) {
    return "%s: violates: %s at the end of the trace, after step %s; violated there: %s"
        .formatted(
            trace.place(),
            notViolated(String.valueOf(trace.head().violates())),
            behaviour.moves().size(),
            namesOf(violationsAtEnd(model, behaviour)));
  }

  /// Whether a trace declares a failed assertion or a violated safety property, and `behaviour`,
  /// its replay, does not end in it.
  public static boolean lacksViolation(Trace trace, Model model, ValuePath behaviour) {
    String violated = trace.head().violates();
    return violated != null
        && violable().contains(violated)
        && violationsAtEnd(model, behaviour).stream()
            .noneMatch(violation -> isNamed(violation, violated));
  }

  private static List<KernelViolation> violationsAtEnd(Model model, ValuePath behaviour) {
    return KernelViolation.at(model, KernelMachine.path(behaviour.withoutStuttering()));
  }

  private static boolean isNamed(KernelViolation violation, String violated) {
    return violation.name().equals(violated)
        || (violation instanceof KernelViolation.Death && violated.equals(NO_ASSERTION));
  }

  private static String notViolated(String name) {
    Property.@Nullable Kind kind =
        Invariants.mustHold().find(p -> p.name().equals(name)).map(Property::kind).getOrNull();
    return switch (kind) {
      case null -> "no rank or client has aborted on " + name;
      case PROP -> name + " allows the last step";
      case INV, REACH -> name + " holds";
    };
  }

  private static String namesOf(List<KernelViolation> violations) {
    return violations.isEmpty()
        ? "nothing"
        : violations.stream()
            .map(KernelViolation::name)
            .distinct()
            .collect(Collectors.joining(", "));
  }
}
