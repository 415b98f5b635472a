package tern.ceph.findings;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tern.ceph.model.file.Manifest;
import tern.kernel.Repair;
import tern.support.Suggestions;
import tern.support.UserError;

/// The contents of `spec/findings.json`: all findings, and the evidence that each repair is needed.
///
/// A finding in `findings.json` has these fields:
///
/// | fields | when |
/// |---|---|
/// | `name`, `consequence`, `property`, `repair`, `model`, `likelihood`, `circumstances` | always; `tern findings` defines the values of `likelihood` |
/// | `evidence`, with a `verdict` for each release | always; `"model only"` until you have read that release's source or run a plan |
/// | in a release's `evidence`: `seen`, and any `function`, `caller` and `crash` | for the verdict `"reproduced"`; a crash without an assertion also needs its innermost `stack` |
/// | `later`: whether the sources after Reef have the bug, or `"unread"` | unless the run on Tentacle decides it |
/// | `confirmation`, the evidence to look for, and `signs`, the phrases that `tern findings TEXT` finds | unless an assertion identifies the finding |
/// | in a release's `evidence`: `remedy` | after a run with `--remedy` |
/// | `effect`, such as `"hang"` | unless a rank aborts |
/// | `together`, a list of other repairs | if the trace survives `repair` alone |
/// | `without`, a list of later repairs | if the trace has the `protocol` `sound`, and these prevent it or change its steps |
///
/// @param compared the sources after Reef with which the findings were compared
public record Findings(
    List<Finding> all,
    List<Unmodelled> unmodelled,
    List<Build> builds,
    List<Need> needs,
    List<Withdrawn> withdrawn,
    String compared) {

  /// A former finding that real Ceph has refuted.
  ///
  /// @param reason sentences that say why Ceph cannot follow its trace
  /// @param successor the name of the finding that Ceph has instead
  public record Withdrawn(String name, String reason, String successor) {
    /// Returns sentences that say what became of the finding.
    public String notice() {
      return "%s has been withdrawn. %s Its name stands for the finding %s."
          .formatted(name, reason, successor);
    }
  }

  /// Evidence that a repair is needed: the violation that appears when only that repair is left
  /// out.
  ///
  /// @param repair the repair that is left out
  /// @param model the model in which the violation appears
  /// @param property the violated property
  /// @param steps the length of a shortest counterexample
  /// @param supersededBy later repairs that also remove the violation, and so must be off too
  /// @param kept a sentence that says why a superseded repair stays; empty if it stays only as the
  ///   smaller fix for its finding
  public record Need(
      Repair repair,
      String model,
      String property,
      int steps,
      List<String> supersededBy,
      String kept) {
    /// Returns the names of the repairs that are switched on when the violation appears.
    public List<String> otherRepairs() {
      return Finding.allBut(repair).stream().filter(it -> !supersededBy.contains(it)).toList();
    }

    /// Returns a search condition for `tern find` that matches a violation of `property`.
    public String situation() {
      return Finding.situation(property);
    }
  }

  /// Reads the findings of the spec in the directory `spec`.
  public static Findings of(Path spec) {
    return read(spec.resolve("findings.json"), Manifest.read(spec.resolve("models/manifest.json")));
  }

  /// Reads a findings file. Throws a [tern.support.UserError] with `file:line:column:` if the file
  /// is malformed, or if a finding has no `seedLines` and `manifest` does not list its violation.
  public static Findings read(Path file, Manifest manifest) {
    return FindingsReader.read(file, manifest);
  }

  /// Returns the findings, and then the bugs that the model lacks.
  public List<Bug> bugs() {
    return Stream.<Bug>concat(all.stream(), unmodelled.stream()).toList();
  }

  /// Returns what happened when a repair was built into Ceph.
  public Build build(Repair repair) {
    return builds.stream().filter(it -> it.repair() == repair).findFirst().orElseThrow();
  }

  /// Whether a finding has this name, or had it before it was withdrawn.
  public boolean has(String name) {
    return Stream.concat(all.stream().map(Finding::name), withdrawn.stream().map(Withdrawn::name))
        .anyMatch(name::equals);
  }

  /// Returns the finding that a user names. If that finding has been withdrawn, passes `notice` a
  /// line that says so, and returns its successor.
  public Finding named(String name, Consumer<String> notice) {
    var former = withdrawn.stream().filter(it -> it.name().equals(name)).findFirst();
    former.map(Withdrawn::notice).ifPresent(notice);
    return named(former.map(Withdrawn::successor).orElse(name));
  }

  /// Returns the finding with this name; throws a [UserError] that suggests similar names.
  public Finding named(String name) {
    var names = all.stream().map(Finding::name).toList();
    if (!names.contains(name)) {
      throw new UserError(
          "no finding " + name + Suggestions.hint(name, names, "tern findings lists"));
    }
    return all.get(names.indexOf(name));
  }
}
