package tern.ceph.findings;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import tern.ceph.model.file.Manifest.Protocol;
import tern.ceph.model.file.Repairs;
import tern.kernel.Assertion;
import tern.kernel.Repair;
import tern.tla.trace.TraceHeader;

/// A documented bug in the model of Ceph: one entry of `spec/findings.json`.
///
/// @param name the finding's name, which is also the base name of its files
/// @param consequence a sentence that describes the failure
/// @param property the assertion or invariant that detects the bug
/// @param repair the repair that fixes the bug
/// @param together the other repairs without which the trace survives `repair`
/// @param model the model that contains the bug's trace
/// @param protocol `seed` (the unrepaired protocol); or `sound` if the bug appears only when all
///   other repairs are switched on
/// @param without under `sound`, the later repairs that also prevent the trace, and so are off
/// @param changes overrides of the model's bounds, as `NAME=VALUE`; no check explores a model with
///   overrides, so the trace was made by hand
/// @param shortest whether the trace is the model's shortest violation of the property. If not, it
///   was chosen to show this bug rather than another, or because real Ceph can follow it
/// @param seedLines the responsible lines in the source of Ceph Nautilus
/// @param source the faulty function, and its status in the sources after Reef
/// @param evidence the evidence that real Ceph has the bug
/// @param production the likelihood in production, as estimated by a language model, and the
///   symptom
public record Finding(
    String name,
    String consequence,
    String property,
    Repair repair,
    List<Repair> together,
    String model,
    Protocol protocol,
    List<Repair> without,
    List<String> changes,
    boolean shortest,
    String seedLines,
    SourceLocation source,
    Evidence evidence,
    Impact production)
    implements Bug {

  /// Returns the description of the repair, with any other repairs that it needs for this trace.
  public String repairSentence() {
    var others = together.stream().map(Repair::toString).collect(joining(" and "));
    return repair.sentence()
        + (others.isEmpty() ? "" : " It removes this trace only together with " + others + ".");
  }

  /// Returns a predicate with which `tern find` can search for this finding's violation.
  public String situation() {
    return situation(property);
  }

  static String situation(String property) {
    return assertion(property).isPresent() ? "any aborted on " + property : property + " fails";
  }

  /// Returns the assertion with this name, or empty if the name is that of an invariant.
  static Optional<Assertion> assertion(String property) {
    return Arrays.stream(Assertion.values()).filter(a -> a.toString().equals(property)).findFirst();
  }

  /// Returns the symptom in a few words. For a rank that aborts, it names the function that appears
  /// in the rank's log.
  @Override
  public String summary() {
    var assertion = assertion(property);
    var kind = assertion.filter(Assertion::isException).isPresent() ? "exception: " : "abort: ";
    return assertion
        .map(Assertion::ceph)
        .or(evidence::function)
        .filter(_ -> production.effect() == Symptom.ABORT)
        .map(function -> kind + function.replaceFirst("^.*::", ""))
        .orElse(production.effect().summary());
  }

  @Override
  public String seen() {
    var place = assertion(property).map(Finding::place);
    return Stream.of(production.effect().sentence(), place.orElse(""), production.remark())
        .filter(sentence -> !sentence.isEmpty())
        .collect(joining(" "));
  }

  private static String place(Assertion assertion) {
    return assertion.isException()
        ? "No assertion fails: %s throws std::out_of_range, which nothing catches."
            .formatted(assertion.ceph())
        : "The assertion is in %s.".formatted(assertion.ceph());
  }

  /// Returns the status in Reef. If the evidence leaves that open, returns the status in the
  /// sources after Reef.
  public FixStatus today() {
    return switch (evidence.on(Release.REEF)) {
      case REPRODUCED, READ -> FixStatus.THERE;
      case FIXED -> FixStatus.FIXED;
      case NOT_REPRODUCED, MODEL_ONLY -> source.later();
    };
  }

  /// Returns the header of this finding's trace.
  public TraceHeader head() {
    var repairs = new ArrayList<>(protocol == Protocol.SEED ? List.of() : allBut(repair));
    without.forEach(it -> repairs.remove(it.toString()));
    var set = new TreeMap<String, String>();
    changes.forEach(change -> TraceHeader.addChange(set, change));
    return new TraceHeader(model, "seed", repairs, set, property);
  }

  /// Returns the names of all repairs except `one`.
  public static List<String> allBut(Repair one) {
    return Repairs.NAMES.stream().filter(name -> !name.equals(one.toString())).toList();
  }
}
