package tern.ceph.trace.format;

import io.vavr.collection.Vector;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import tern.kernel.Repair;
import tern.kernel.cluster.Model;
import tern.tla.trace.TraceHeader;

/// A set of enabled repairs (protocol fixes), with a label for printing. The label lists the
/// enabled repairs, or the disabled repairs if those are fewer.
///
/// @param reef whether the repairs apply to Ceph Reef instead of Nautilus
public record EnabledRepairs(EnumSet<Repair> repairs, boolean reef) {
  /// For a revision of traces, the first repair that no release with that revision had.
  private static final NavigableMap<Integer, Repair> FIRST_REPAIR_AFTER =
      new TreeMap<>(
          Map.of(
              4,
              Repair.ReleaseBeforeExport,
              5,
              Repair.RespawnReadonlyImporter,
              6,
              Repair.SkipEmptyParts,
              7,
              Repair.InviteClient));

  /// Returns the repairs of a model, and the release to which they apply.
  public static EnabledRepairs of(Model model) {
    return new EnabledRepairs(of(model.repairs()).repairs, model.reef());
  }

  /// Returns an instance in which exactly the given repairs apply to Nautilus.
  public static EnabledRepairs of(Iterable<Repair> repairs) {
    var set = EnumSet.noneOf(Repair.class);
    repairs.forEach(set::add);
    return new EnabledRepairs(set, /* reef= */ false);
  }

  /// Returns the repairs of the fully repaired protocol (`sound`) in each earlier version of Tern,
  /// from the newest version back to the first release. Each list is a prefix of the names in
  /// [Repair], because new repairs are appended to that enum.
  public static List<List<String>> formerlySound() {
    var names = Arrays.stream(Repair.values()).map(Repair::toString).toList();
    var former = new ArrayList<List<String>>();
    int released = names.indexOf(Repair.EndRequestsOfStopped.toString()) + 1;
    for (int count = names.size() - 1; count >= released; count--) {
      former.add(names.subList(0, count));
    }
    return former;
  }

  /// Returns a remark for a file that `sound` rejects, if it has gained repairs since its release.
  public Optional<String> newerThan(TraceHeader head) {
    return firstNewerThan(head)
        .filter(_ -> isAll())
        .map(first -> repairs.stream().filter(it -> it.compareTo(first) >= 0).toList())
        .map(newer ->
            "the file was written when the variant sound had fewer repairs, so one of these may be the cause: "
                + list(newer));
  }

  /// Returns a header that lists the repairs which `sound` had in the last release with a file's
  /// revision. Empty unless the file names `sound`, and that variant has gained repairs since.
  public static Optional<TraceHeader> asReleased(TraceHeader head) {
    return firstNewerThan(head)
        .map(first ->
            Arrays.stream(Repair.values()).takeWhile(it -> it != first).map(Repair::toString))
        .map(names ->
            new TraceHeader(
                head.model(),
                "seed",
                names.toList(),
                head.set(),
                head.violates(),
                head.revision()));
  }

  private static Optional<Repair> firstNewerThan(TraceHeader head) {
    return "sound".equals(head.protocol()) && head.revision() != TraceHeader.NO_REVISION
        ? Optional.ofNullable(FIRST_REPAIR_AFTER.ceilingEntry(head.revision()))
            .map(Map.Entry::getValue)
        : Optional.empty();
  }

  /// Whether every repair is in force.
  public boolean isAll() {
    return missing().isEmpty();
  }

  private EnumSet<Repair> missing() {
    return EnumSet.complementOf(repairs);
  }

  /// Whether more repairs are enabled than disabled.
  private boolean isMost() {
    return missing().size() < repairs.size();
  }

  /// Names this set of repairs in the syntax of `tern diff`. `seed` means no repairs and `sound`
  /// means all of them; `seed+MatchCancel` adds one repair, and `sound-MatchCancel` removes one.
  /// For Reef, the names are `reef` and `reef+all`.
  public String word() {
    return isMost()
        ? joined(reef ? "reef+all" : "sound", "-", missing())
        : joined(reef ? "reef" : "seed", "+", repairs);
  }

  /// Names this set of repairs for use in a sentence, such as `variant seed` (no repairs), `variant
  /// seed with MatchCancel` or `all repairs but MatchCancel`.
  public String words() {
    if (isAll()) {
      return reef ? "variant reef with all repairs" : "variant sound";
    }
    if (isMost()) {
      return (reef ? "variant reef with " : "") + "all repairs but " + list(missing());
    }
    return (reef ? "variant reef" : "variant seed")
        + (repairs.isEmpty() ? "" : " with " + list(repairs));
  }

  private static String joined(String first, String separator, Collection<Repair> repairs) {
    return Vector.<Object>of(first).appendAll(repairs).mkString(separator);
  }

  private static String list(Collection<Repair> repairs) {
    return String.join(", ", repairs.stream().map(Repair::toString).toList());
  }
}
