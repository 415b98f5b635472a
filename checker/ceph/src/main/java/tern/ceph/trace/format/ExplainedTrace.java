package tern.ceph.trace.format;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tern.binding.report.TraceConclusion;
import tern.ceph.codec.ModelCodec;
import tern.kernel.Repair;
import tern.tla.config.Config;
import tern.tla.trace.TraceHeader;
import tern.tla.trace.ValuePath;

/// A trace with everything that an output format may print about it.
///
/// @param head the model and protocol that the trace belongs to
/// @param config the model's configuration with all overrides; null if unknown
/// @param ownInvariants the module that defines each invariant that the model's file adds
/// @param legend the lines to print before the first step
/// @param ending the outcome of the trace
public record ExplainedTrace(
    TraceHeader head,
    @Nullable Config config,
    Map<String, String> ownInvariants,
    ValuePath behaviour,
    List<String> legend,
    TraceConclusion ending) {
  /// The name of the protocol that has all repairs.
  private static final String ALL_REPAIRS = "sound";

  public ExplainedTrace {
    legend = List.copyOf(legend);
  }

  /// Creates a trace of a model whose file adds no invariants.
  public ExplainedTrace(
      TraceHeader head,
      @Nullable Config config,
      ValuePath behaviour,
      List<String> legend,
      TraceConclusion ending) {
    this(head, config, Map.of(), behaviour, legend, ending);
  }

  /// Returns a copy with another header.
  public ExplainedTrace withHead(TraceHeader other) {
    return new ExplainedTrace(other, config, ownInvariants, behaviour, legend, ending);
  }

  /// Returns the header of the trace's file.
  TraceHeader headWithEnding() {
    return ending.bad() ? head.withEnding(ending.headline()) : head;
  }

  /// Returns a copy with another legend.
  public ExplainedTrace withLegend(List<String> lines) {
    return new ExplainedTrace(head, config, ownInvariants, behaviour, lines, ending);
  }

  /// Returns the repairs (protocol fixes) that were enabled when a trace was recorded. Unknown
  /// repair names are ignored.
  static EnabledRepairs inForce(TraceHeader head) {
    boolean all = ALL_REPAIRS.equals(head.protocol());
    var named = new TreeSet<>(head.repairs());
    var repairs = EnumSet.allOf(Repair.class);
    repairs.removeIf(repair -> !all && !named.contains(repair.toString()));
    return new EnabledRepairs(
        repairs, "reef".equals(head.protocol()) || "TRUE".equals(head.set().get(ModelCodec.REEF)));
  }

  /// Returns the name of the trace's model, followed by the name of its protocol variant if known.
  /// An example is `cancel (seed)`, for the model `cancel` without repairs.
  String title() {
    String model = name().orElse("an unnamed model");
    return head.protocol() == null ? model : model + " (" + inForce(head).word() + ")";
  }

  /// Returns the name of the trace's model, unless the header replaces the model's tree.
  public Optional<String> name() {
    return Optional.ofNullable(head.model()).filter(_ -> !hasOwnTree(head));
  }

  /// Adds a caution to an ending that violates an invariant, if the trace may be a real cluster's.
  public static TraceConclusion cautioned(TraceHeader head, TraceConclusion ending) {
    return hasOwnTree(head) && ending.violated().stream().anyMatch(it -> it.endsWith("Inv"))
        ? ending.with(
            List.of(
                "The violation is in the kernel's state. If the trace is from tern ceph log --check, which compares no sessions, caps or locks, the real cluster may not have it."))
        : ending;
  }

  /// Whether a header spells out a topology, as that of a real cluster's trace does.
  static boolean hasOwnTree(TraceHeader head) {
    return head.set().getOrDefault("Shape", "").startsWith("[");
  }
}
