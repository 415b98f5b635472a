package tern.cli;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.cli.RefereeCase.parse;
import static tern.cli.RefereeProperties.name;
import static tern.cli.RefereeProperties.names;
import static tern.cli.RefereeProperties.with;
import static tern.cli.oracle.Machine.pick;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import tern.ceph.trace.shrink.KernelViolation;
import tools.jackson.databind.JsonNode;

/// Compares the verdicts of `check`, `explore`, `liveness`, `find` and `diff` on one case, and the
/// text, JSON and exit code of each.
record VerdictComparison(RefereeCase drawn) {
  void requireAgreement() {
    assertAll(
        this::checkAndExploreFindTheSameViolations,
        this::findReachesExactlyTheViolations,
        this::everyCommandDecidesTheInvariantsOfTheFile,
        this::fewestFaultsCountsEveryCrash,
        this::livenessContradictsCheckOnlyByAnExemption,
        this::livenessSaysWhichTasksNeverBegin,
        this::diffNamesTheVariantsThatItExplores,
        this::theSummaryAgreesWithTheJson);
  }

  /// Returns the predicate with which `find` reaches a violation; empty if it is not of a state.
  static String predicate(String violated) {
    return switch (KernelViolation.named(violated).orElse(null)) {
      case KernelViolation.Death _ -> "any aborted on " + violated;
      case KernelViolation.Broken _ -> violated + " fails";
      case null, default -> RefereeCase.INVARIANTS.contains(violated) ? violated + " fails" : "";
    };
  }

  private int states() {
    return drawn.json("explore").at("/kernel/distinct").asInt();
  }

  private boolean aborts() {
    return names(drawn.json("explore")).stream().anyMatch(it -> predicate(it).startsWith("any"));
  }

  /// Returns the text of a command, without its line breaks.
  private String text(String command) {
    return drawn.run(command).out().replaceAll("\\s+", " ");
  }

  private static List<String> lengths(JsonNode result) {
    return result
        .get("violations")
        .valueStream()
        .filter(it -> !name(it).equals("ExportEndsProp"))
        .map(it -> name(it) + " " + it.get("steps"))
        .toList();
  }

  private void checkAndExploreFindTheSameViolations() {
    var checked = drawn.json("check");
    var explored = drawn.json("explore");
    assertEquals(states(), checked.at("/kernel/distinct").asInt());
    assertEquals(lengths(explored), lengths(checked));
    var rows =
        text("check")
            .replaceAll(" (one owner|no lost update|no abort|no hang|bookkeeping|-) ", " ");
    lengths(checked).forEach(it -> assertTrue(rows.contains(" " + it + " "), it));
    names(explored).forEach(it -> assertTrue(text("explore").contains(it + ", in "), it));
    assertEquals(names(explored).isEmpty() ? 0 : 1, drawn.run("explore").status());
    boolean passes = names(checked).isEmpty() || drawn.binding().expected().isPresent();
    assertEquals(passes ? 0 : 1, drawn.run("check").status());
    for (var command : List.of("check", "explore", "liveness")) {
      assertEquals(drawn.run(command).status(), drawn.run(command, "--json").status(), command);
    }
    var verbose = drawn.run("check", "--verbose").out();
    assertEquals(aborts(), verbose.contains("traces early"), "check's aborts");
    assertEquals(aborts(), text("explore").contains("traces early"), "explore's aborts");
  }

  private void findReachesExactlyTheViolations() {
    var explored = drawn.json("explore");
    for (var violation : explored.get("violations")) {
      var predicate = predicate(name(violation));
      if (!predicate.isEmpty()) {
        assertEquals(violation.get("steps"), drawn.json("find", predicate).get("steps"), predicate);
      }
    }
    var holding =
        explored
            .get("properties")
            .valueStream()
            .filter(it -> it.get("kind").asString().equals("invariant"))
            .filter(it -> it.get("holds").asBoolean())
            .toList();
    var predicate = pick(holding, drawn.random).get("name").asString() + " fails";
    var missed = drawn.run("find", predicate, "--fewest-faults", "--json");
    assertEquals(1, missed.status(), predicate);
    assertEquals(states(), parse(missed).get("states").asInt(), "the states searched by find");
  }

  private void everyCommandDecidesTheInvariantsOfTheFile() {
    for (var invariant : drawn.ownInvariants()) {
      var status = "/established/properties/" + invariant;
      var byTlc = drawn.json("check").at(status).asString();
      assertEquals(byTlc, drawn.json("explore").at(status).asString());
      var fuzzed = drawn.json("fuzz", RefereeProperties.FUZZING).at(status).asString();
      assertTrue(fuzzed.equals("sampled") || fuzzed.equals(byTlc), "fuzz: " + fuzzed);
      assertEquals("left out", drawn.json("liveness").at(status).asString());
      if (byTlc.equals("violated")) {
        var trace = drawn.directory.resolve("own.ndjson").toString();
        assertEquals(0, drawn.run("find", invariant + " fails", "--trace", trace).status());
        for (var command : List.of("validate", "replay")) {
          var result = parse(drawn.tern(List.of(command, trace, "--json")));
          assertEquals("violated", result.at(status).asString(), command);
        }
      }
    }
  }

  private void fewestFaultsCountsEveryCrash() {
    var found = drawn.json("find", "any is halted", "--fewest-faults");
    var faults = found.get("faults").asString();
    assertEquals(found.get("found").asBoolean(), faults.contains("1 failure"), faults);
  }

  private void livenessContradictsCheckOnlyByAnExemption() {
    var liveness = drawn.json("liveness");
    assertEquals(states(), liveness.get("states").asInt());
    var answers = new TreeSet<String>();
    liveness.get("properties").forEach(it -> answers.add(it.get("answer").asString()));
    assertEquals(answers.equals(Set.of("holds")) ? 0 : 1, drawn.run("liveness").status());
    assertEquals(answers.contains("VIOLATED"), text("liveness").contains("VIOLATED"));
    assertTrue(aborts() || !answers.contains("unless a rank dies"), "no rank aborts in check");
    var violated = names(drawn.json("check"));
    assertFalse(violated.contains("RestInv") && answers.equals(Set.of("holds")), "RestInv");
    if (drawn.guarantees("  holds").contains("no hang")) {
      assertFalse(violated.contains("ExportEndsProp"), "no hang holds beside a hang");
      assertTrue(
          !answers.contains("VIOLATED")
              || text("check").contains("Some waits do not count as hangs"),
          "no hang holds without an exemption, but liveness fails");
    }
    if (liveness.at("/properties/4/answer").asString().equals("holds")
        && drawn.json("find", "any is stopping").get("found").asBoolean()
        && !drawn.json("find", "any is stopped").get("found").asBoolean()) {
      assertTrue(text("liveness").contains("except for a stop"), "no stop ever ends");
    }
  }

  private void livenessSaysWhichTasksNeverBegin() {
    boolean stops = drawn.json("find", "any is stopping").get("found").asBoolean();
    assertFalse(stops && text("liveness").contains("StopEndsProp holds None begins"), "a stop");
    boolean imports = drawn.json("explore").get("actions").has("HandleExportDir");
    assertFalse(
        imports && text("liveness").contains("portEndsProp holds None begins"), "an import");
  }

  private void diffNamesTheVariantsThatItExplores() {
    var other = pick(List.of("seed", "sound", "reef"), drawn.random);
    var model = new ArrayList<>(List.of(String.valueOf(drawn.head.model())));
    drawn.head.set().forEach((name, value) -> model.addAll(List.of("--set", name + "=" + value)));
    var diff = drawn.tern(command("diff", model, drawn.variant(), other, "--json"));
    var checked =
        parse(drawn.tern(command("check", model, "--protocol", other, "--kernel-only", "--json")));
    var result = parse(diff);
    assertEquals(checked.get("protocol"), result.at("/right/protocol"), "the variant of diff");
    assertEquals(states(), result.at("/left/states").asInt());
    assertEquals(checked.at("/kernel/distinct"), result.at("/right/states"));
    boolean equal = checked.get("graphHash").equals(drawn.json("check").get("graphHash"));
    assertEquals(equal, result.get("equal").asBoolean());
    assertEquals(equal ? 0 : 1, diff.status());
  }

  private static List<String> command(String name, List<String> model, String... more) {
    return with(with(List.of(name), model.toArray(String[]::new)), more);
  }

  private void theSummaryAgreesWithTheJson() {
    var established = drawn.json("check").path("established");
    assertEquals(guarantees(established, "holds", "exempted"), drawn.guarantees("  holds"));
    assertEquals(guarantees(established, "violated"), drawn.guarantees(" fail"));
    assertEquals(guarantees(established, "left out"), drawn.guarantees("not established"));
    assertEquals(drawn.needsTlc ? 2 : 1, established.path("sides").size());
    assertEquals(drawn.needsTlc, text("check").contains("spec and the Java code agree"));
    var bounds = drawn.binding().model().bounds();
    assertEquals(bounds.failures(), established.at("/bounds/budgets/MaxFailures").asInt(0));
    boolean crashes = drawn.json("find", "any is halted").get("found").asBoolean();
    assertFalse(crashes && text("check").contains("no crash"), "a rank crashes");
    for (var command : List.of("explore", "liveness")) {
      var other = drawn.json(command).path("established");
      assertEquals(established.get("bounds"), other.get("bounds"), command);
      assertEquals(established.get("repairs"), other.get("repairs"), command);
      assertEquals(aborts(), other.path("aborts").asBoolean(), command);
    }
  }

  private static List<String> guarantees(JsonNode established, String... statuses) {
    return established
        .path("guarantees")
        .propertyStream()
        .filter(it -> List.of(statuses).contains(it.getValue().asString()))
        .map(it -> it.getKey())
        .toList();
  }
}
