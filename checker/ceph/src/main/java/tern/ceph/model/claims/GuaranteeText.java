package tern.ceph.model.claims;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import tern.binding.report.TextTable;
import tern.ceph.model.claims.PropertyStatus.Status;
import tern.ceph.trace.format.EnabledRepairs;
import tern.engine.report.Paper;
import tern.engine.text.Text;
import tern.kernel.invariant.Guarantee;

/// Says what the results of `tern check` mean, for a reader who does not know Tern.
public final class GuaranteeText {
  private GuaranteeText() {}

  /// Returns a sentence for each outcome that the comparison of spec and kernel has in some run.
  public static List<String> comparison(List<Established> runs, int width) {
    var lines = new ArrayList<String>();
    for (var sides : Sides.values()) {
      long count = runs.stream().filter(it -> it.sides() == sides).count();
      var scope = count == runs.size() ? "" : " (%s of %s cases)".formatted(count, runs.size());
      if (count > 0) {
        lines.addAll(Paper.wrap(sentence(sides).formatted(scope), width, 2));
      }
    }
    return lines;
  }

  private static String sentence(Sides sides) {
    return switch (sides) {
      case EQUAL -> "The TLA+ spec and the Java code agree in every state and step%s.";
      case DIFFERENT -> "The TLA+ spec and the Java code differ, in a step or in a property%s.";
      case UNFINISHED -> "Time ran out before the TLA+ spec and the Java code were compared%s.";
      case KERNEL -> "Only the Java code was checked, and not the TLA+ spec%s.";
      case TOO_LARGE ->
          "Only the Java code was checked, and not the TLA+ spec%s: the manifest marks the model as large, so that needs --large.";
    };
  }

  /// Returns a table with the weakest status of each guarantee in the runs of each variant.
  public static List<String> table(List<Established> runs) {
    var variants = Established.byVariant(runs);
    var table = new TextTable(/* headerRows= */ 1);
    table.add(row("guarantee", variants.stream().map(it -> title(it.getFirst().protocol()))));
    for (var guarantee : Guarantee.values()) {
      table.add(row(guarantee.toString(), variants.stream().map(it -> status(guarantee, it))));
    }
    return table.lines();
  }

  private static String[] row(String first, Stream<String> others) {
    return Stream.concat(Stream.of(first), others).toArray(String[]::new);
  }

  /// Returns the status of each guarantee in one run, as a sentence.
  public static String statuses(Established run) {
    return Stream.of(Guarantee.values())
        .map(it -> it + ": " + status(it, List.of(run)))
        .collect(joining("; ", "Guarantees: ", "."));
  }

  /// Returns a variant's name with a short explanation, such as `seed (Ceph 14)`.
  private static String title(EnabledRepairs variant) {
    int count = variant.repairs().size();
    var repairs = "with " + (variant.isAll() ? "Tern's repairs" : Text.count(count, "repair"));
    var ofNautilus = count == 0 ? "Ceph 14" : repairs;
    var ofReef = count == 0 ? "Ceph 18" : "Ceph 18 " + repairs;
    return "%s (%s)".formatted(variant.word(), variant.reef() ? ofReef : ofNautilus);
  }

  /// Returns the sentences that explain the [#table] in full detail.
  static String explanation(List<Established> runs) {
    return runs.stream()
            .map(Established::protocol)
            .distinct()
            .map(it -> "The variant %s models %s. ".formatted(it.word(), subject(it)))
            .collect(joining())
        + "Properties test each guarantee indirectly.";
  }

  /// Returns the status of a guarantee in some runs of one variant.
  private static String status(Guarantee guarantee, List<Established> runs) {
    return switch (weakest(guarantee, runs)) {
      case HOLDS, EXEMPTED -> "holds";
      case VIOLATED ->
          failsOnlyInSpec(guarantee, runs) ? "fails " + Established.SPEC_ONLY : "fails";
      case SAMPLED, LEFT_OUT -> "not established" + doubt(guarantee, runs);
    };
  }

  private static String subject(EnabledRepairs protocol) {
    var release = "Ceph " + (protocol.reef() ? "18 (Reef)" : "14 (Nautilus)");
    if (protocol.repairs().isEmpty()) {
      return release + ", with its bugs";
    }
    return release + (protocol.isAll() ? " with all" : " with some") + " of Tern's repairs";
  }

  private static Status weakest(Guarantee guarantee, List<Established> runs) {
    return runs.stream()
        .map(it -> it.status(guarantee))
        .max(Comparator.naturalOrder())
        .orElseThrow();
  }

  private static boolean failsOnlyInSpec(Guarantee guarantee, List<Established> runs) {
    return runs.stream()
        .flatMap(it -> it.checking(guarantee))
        .filter(it -> it.status() == Status.VIOLATED)
        .allMatch(it -> it.note().equals(Established.SPEC_ONLY));
  }

  /// Names the violations that speak against a guarantee, in brackets; empty if there are none.
  private static String doubt(Guarantee guarantee, List<Established> runs) {
    var names =
        runs.stream()
            .flatMap(it -> it.against(guarantee))
            .map(PropertyStatus::name)
            .distinct()
            .collect(joining(", "));
    return names.isEmpty() ? "" : " (because of " + names + ")";
  }
}
