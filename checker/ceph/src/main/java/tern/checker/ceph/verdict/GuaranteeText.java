package tern.checker.ceph.verdict;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import tern.checker.ceph.format.EnabledRepairs;
import tern.checker.ceph.verdict.PropertyStatus.Status;
import tern.kernel.invariant.Guarantee;

/// Says in sentences what the results of `tern check` mean, for a reader who does not know Tern.
final class GuaranteeText {
  private GuaranteeText() {}

  /// Returns a sentence for each outcome that the comparison of spec and kernel has in some run.
  static List<String> comparison(List<Established> runs) {
    var lines = new ArrayList<String>();
    for (var sides : Sides.values()) {
      long count = runs.stream().filter(it -> it.sides() == sides).count();
      var scope = count == runs.size() ? "" : " in %s of %s cases".formatted(count, runs.size());
      if (count > 0) {
        lines.add(sentence(sides).formatted(scope));
      }
    }
    return lines;
  }

  private static String sentence(Sides sides) {
    return switch (sides) {
      case EQUAL -> "The TLA+ spec and the Java code agree%s: they have the same states and steps.";
      case DIFFERENT -> "The TLA+ spec and the Java code differ%s, in a step or in a property.";
      case UNFINISHED -> "Time ran out before the TLA+ spec and the Java code were compared%s.";
      case KERNEL -> "Only the Java code was checked%s, and not the TLA+ spec.";
      case TOO_LARGE ->
          "Only the Java code was checked%s, and not the TLA+ spec: the manifest marks the model as large, so that needs --large.";
    };
  }

  /// Returns the sentence that introduces the [#statuses] of a protocol.
  static String heading(EnabledRepairs protocol) {
    return "\"%s\" is %s. Within these bounds:".formatted(protocol.word(), subject(protocol));
  }

  /// Returns the status of the guarantees in some runs of one protocol, as the items of a list.
  static List<String> statuses(List<Established> runs) {
    var lines = new ArrayList<String>();
    var holding = new ArrayList<String>();
    var failing = new ArrayList<String>();
    var open = new ArrayList<String>();
    for (var guarantee : Guarantee.values()) {
      var name = "\"" + guarantee + "\"";
      switch (weakest(guarantee, runs)) {
        case HOLDS -> holding.add(name);
        case EXEMPTED -> holding.add(name + " (with exemptions)");
        case VIOLATED -> failing.add(failure(guarantee, runs));
        case SAMPLED, LEFT_OUT -> open.add(name + doubt(guarantee, runs));
      }
    }
    if (!holding.isEmpty()) {
      boolean aborts = runs.stream().anyMatch(Established::aborts);
      var until = aborts ? ", until an abort ends a trace early" : "";
      lines.add("the conditions hold for " + String.join(", ", holding) + until);
    }
    lines.addAll(failing);
    addIfAny(lines, "guarantees that are not established", open);
    addIfAny(lines, "other properties that are violated", otherViolations(runs));
    return lines;
  }

  private static void addIfAny(List<String> lines, String heading, List<String> names) {
    if (!names.isEmpty()) {
      lines.add(heading + ": " + String.join(", ", names));
    }
  }

  private static String subject(EnabledRepairs protocol) {
    var release = "the model of Ceph " + (protocol.reef() ? "18 (Reef)" : "14 (Nautilus)");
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

  /// Returns the line that names the violated properties of a guarantee.
  private static String failure(Guarantee guarantee, List<Established> runs) {
    var violated =
        runs.stream()
            .flatMap(it -> it.checking(guarantee))
            .filter(it -> it.status() == Status.VIOLATED)
            .toList();
    var names = violated.stream().map(PropertyStatus::name).distinct().toList();
    boolean isSpecOnly = violated.stream().allMatch(it -> it.note().equals(Established.SPEC_ONLY));
    var side = isSpecOnly ? " (" + Established.SPEC_ONLY + ")" : "";
    return names.size() == 1
        ? "a condition of \"%s\" fails%s: %s".formatted(guarantee, side, names.getFirst())
        : "conditions of \"%s\" fail%s: %s".formatted(guarantee, side, String.join(", ", names));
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

  /// Returns the violated properties that check no guarantee.
  private static List<String> otherViolations(List<Established> runs) {
    return runs.stream()
        .flatMap(it -> it.properties().stream())
        .filter(it -> it.status() == Status.VIOLATED && Guarantee.of(it.name()).isEmpty())
        .map(PropertyStatus::name)
        .distinct()
        .toList();
  }
}
