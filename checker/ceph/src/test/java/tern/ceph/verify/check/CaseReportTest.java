package tern.ceph.verify.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vavr.collection.TreeSet;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import tern.binding.Detail;
import tern.binding.report.CaseVerdict;
import tern.binding.report.PropertyReport;
import tern.ceph.codec.SmallModel;
import tern.ceph.model.claims.Established;
import tern.ceph.model.claims.Sides;
import tern.ceph.model.file.Manifest;
import tern.ceph.model.file.Manifest.Expected;
import tern.ceph.model.file.SpecProperties;
import tern.checker.conform.Mismatch;
import tern.checker.tlc.ActionCall;
import tern.checker.value.Value;
import tern.engine.report.Paper;
import tern.kernel.Repair;
import tern.tla.config.Config;
import tern.tla.trace.TraceHeader;

class CaseReportTest {
  static final String CANCEL = "HandleExportCancelUnknown";
  private static final Counts SPEC = new Counts(1500, 2600, 12, 1.25);
  private static final Counts KERNEL = new Counts(1500, 2600, 12, 0.75);
  private static final ActionCall EXPORT =
      new ActionCall("ExportDir", List.of(Value.of(0), Value.of("/a"), Value.of(1)));

  private static Case work(String protocol, @Nullable Expected expected) {
    return work("cancel", protocol, expected);
  }

  private static Case work(String name, String protocol, @Nullable Expected expected) {
    var model = SmallModel.of("one");
    var config =
        new Config(
            new Config.Behaviours.Specification("Spec"),
            new LinkedHashMap<>(model.constants()),
            List.of(),
            List.of(),
            false);
    return new Case(
        name,
        protocol,
        new TraceHeader(name, protocol, List.of(), new TreeMap<>(), null),
        false,
        Path.of("."),
        config,
        protocol.equals("sound")
            ? model.model().repairedBy(TreeSet.of(Repair.values()))
            : model.model(),
        List.of(),
        false,
        SpecProperties.NONE,
        expected);
  }

  static CaseReport violating() {
    var known = new Manifest.Violation(CANCEL, 1, "L1", "IgnoreUnknownCancel");
    return violating(new Expected(1500, 2600, 12, "ab", false, List.of(), List.of(known)));
  }

  static CaseReport violating(Expected expected) {
    var actions = new TreeMap<String, Long>();
    actions.put("ExportDir", 2600L);
    return new CaseReport(
        work("seed", expected),
        SPEC,
        KERNEL,
        true,
        false,
        actions,
        "ab",
        List.of(
            new PropertyReport("NoAssertionInv", "invariant", false, 1400),
            new PropertyReport("ReachHandover", "reach", true, 3)),
        List.of(new Counterexample(CANCEL, List.of(EXPORT))),
        List.of(),
        /* onlyGraphChanged= */ false,
        3.5,
        null,
        CaseVerdict.AS_EXPECTED,
        null,
        0,
        List.of(),
        established("seed", Sides.EQUAL).violating(List.of(CANCEL)));
  }

  private static Established established(String protocol, Sides sides) {
    return work(protocol, null).established().on(sides);
  }

  static CaseReport differing() {
    return differing("cancel", "spec and kernel differ, after 7 equal states");
  }

  static CaseReport differing(String name) {
    return differing(name, name + " differs");
  }

  private static CaseReport differing(String name, String difference) {
    return new CaseReport(
        work(name, "sound", null),
        SPEC,
        KERNEL,
        false,
        false,
        new TreeMap<>(),
        "",
        List.of(new PropertyReport("NoAssertionInv", "invariant", true, 1500)),
        List.of(),
        List.of(difference),
        /* onlyGraphChanged= */ false,
        4,
        new Mismatch.Truth(List.of(EXPORT), Value.tuple(), "AuditInv", true, false),
        CaseVerdict.DIFFERENT,
        "2.18",
        0,
        List.of("TLC warns: x was changed while it is specified as UNCHANGED"),
        established("sound", Sides.DIFFERENT).deciding("NoAssertionInv", true));
  }

  /// Returns the report of a case that ran out of time.
  static CaseReport unfinished(Expected expected) {
    return new CaseReport(
        work("seed", expected),
        null,
        KERNEL,
        false,
        false,
        new TreeMap<>(),
        "",
        List.of(
            new PropertyReport("AuditInv", "invariant", true, 700, false),
            new PropertyReport("ReachHandover", "reach", false, 0, false),
            new PropertyReport("ReachCancel", "reach", true, 3),
            new PropertyReport("EndsProp", "temporal", false, 0, false)),
        List.of(),
        List.of(),
        /* onlyGraphChanged= */ false,
        1.5,
        null,
        CaseVerdict.UNFINISHED,
        null,
        0,
        List.of(),
        established("seed", Sides.UNFINISHED).searched(List.of()));
  }

  private static List<String> text(List<CaseReport> reports) {
    var table = new ReportTable(reports.stream().map(CaseReport::work).toList());
    var lines = new ArrayList<String>();
    reports.forEach(report -> lines.addAll(table.next(report)));
    lines.addAll(ReportText.of(reports, Paper.PLAIN, Detail.FULL));
    return lines;
  }

  /// Returns the JSON of a report without the field `established`, which `VerdictsTest` covers.
  private static String json(CaseReport report) {
    return ReportJson.line(report).replaceFirst(",\"established\":.*", "}");
  }

  @Test
  void propertiesUndecidedAtTheTimeLimitAreReported() {
    var report = unfinished(new Expected(1500, 2600, 12, "ab", false, List.of(), List.of()));
    assertEquals(
        """
        model, variant  states  steps  depth  equal  seconds  result
        cancel seed      1,500  2,600     12  -          1.5  out of time

        Out of time
          cancel seed: 3 of 4 properties are undecided

        Time ran out before the TLA+ spec and the Java code were compared.

        guarantee       seed (Ceph 14)
        one owner       not established
        no lost update  not established
        no abort        not established
        no hang         not established

        The variant seed models Ceph 14 (Nautilus), with its bugs. Properties test each guarantee
          indirectly.
        Bounds: 2 ranks, 2 directories, no client, no crash; every budget is 0.
        Not checked: liveness.

        1 case out of time
        1 of 2 goals reached
        """,
        String.join("\n", text(List.of(report))) + "\n");
    assertEquals(
        """
        "properties":[{"name":"AuditInv","kind":"invariant","holds":true,"states":700,"decided":false},
        {"name":"ReachHandover","kind":"reach","holds":false,"states":0,"decided":false},
        {"name":"ReachCancel","kind":"reach","holds":true,"states":3},
        {"name":"EndsProp","kind":"temporal","holds":false,"states":0,"decided":false}],
        "violations":[],"verdict":"out of time","cached":false}
        """
            .replace("\n", ""),
        json(report).replaceFirst(".*?(?=\"properties\")", ""));
  }

  /// Returns the report of a case for which only the kernel was explored.
  private static CaseReport alone() {
    return new CaseReport(
        work("sound", new Expected(1500, 2600, 12, "", false, List.of(), List.of())),
        null,
        KERNEL,
        false,
        false,
        new TreeMap<>(),
        "",
        List.of(new PropertyReport("NoAssertionInv", "invariant", true, 1500)),
        List.of(),
        List.of(),
        /* onlyGraphChanged= */ false,
        0.75,
        null,
        CaseVerdict.AS_EXPECTED,
        null,
        0,
        List.of(),
        established("sound", Sides.TOO_LARGE).deciding("NoAssertionInv", true));
  }

  @Test
  void aLargeModelHasNoCountsOfTheSpec() {
    assertEquals(
        """
        model, variant  states  steps  depth  equal  seconds  result
        cancel sound     1,500  2,600     12  -          0.8  1 property holds

        Properties that hold
          NoAssertionInv

        Only the Java code was checked, and not the TLA+ spec: the manifest marks the model as large, so
          that needs --large.

        guarantee       sound (with Tern's repairs)
        one owner       not established
        no lost update  not established
        no abort        not established
        no hang         not established

        The variant sound models Ceph 14 (Nautilus) with all of Tern's repairs. Properties test each
          guarantee indirectly.
        Bounds: 2 ranks, 2 directories, no client, no crash; every budget is 0.
        Not checked: whether the invariants hold, liveness.

        1 case as expected: the counts are those in spec/models/manifest.json
        """,
        String.join("\n", text(List.of(alone()))) + "\n");
    assertEquals(
        """
        {"model":"cancel","protocol":"sound","spec":null,
        "kernel":{"distinct":1500,"transitions":2600,"depth":12,"seconds":0.75},
        "equal":null,"actions":{},"graphHash":"",
        "properties":[{"name":"NoAssertionInv","kind":"invariant","holds":true,"states":1500}],
        "violations":[],"verdict":"as expected","cached":false}
        """
            .replace("\n", ""),
        json(alone()));
  }

  @Test
  void theTextReportIsATable() {
    assertEquals(
        """
        model, variant   states    steps  depth  equal  seconds  result
        cancel seed       1,500    2,600     12  yes        3.5  1 known violation
        cancel sound      1,500    2,600     12  no         4.0  different

        Unexpected results
          cancel sound: spec and kernel differ, after 7 equal states
               1  ExportDir(r0, /a, r1)
            AuditInv is true in the spec and false in the kernel.

        Warnings
          TLC warns: x was changed while it is specified as UNCHANGED

        The TLA+ spec and the Java code agree in every state and step (1 of 2 cases).
        The TLA+ spec and the Java code differ, in a step or in a property (1 of 2 cases).

        guarantee       seed (Ceph 14)   sound (with Tern's repairs)
        one owner       not established  not established
        no lost update  not established  not established
        no abort        fails            not established
        no hang         not established  not established

        violation in seed          breaks    steps  repair
        HandleExportCancelUnknown  no abort      1  IgnoreUnknownCancel

        The variant seed models Ceph 14 (Nautilus), with its bugs. The variant sound models Ceph 14
          (Nautilus) with all of Tern's repairs. Properties test each guarantee indirectly.
        Bounds: 2 ranks, 2 directories, no client, no crash; every budget is 0.
        An abort ends some traces early, so no step after it was checked.
        Not checked: whether the invariants hold, liveness.

        1 case as expected: the counts and 1 known violation are those in spec/models/manifest.json
        1 case with unexpected results
        1 of 1 goal reached
        Checked with TLC 2.18
        """,
        String.join("\n", text(List.of(violating(), differing()))) + "\n");
  }

  @Test
  void theJsonReportIsOneLine() {
    assertEquals(
        """
        {"model":"cancel","protocol":"seed",
        "spec":{"distinct":1500,"transitions":2600,"depth":12,"seconds":1.25},
        "kernel":{"distinct":1500,"transitions":2600,"depth":12,"seconds":0.75},
        "equal":true,"actions":{"ExportDir":2600},"graphHash":"ab",
        "properties":[{"name":"NoAssertionInv","kind":"invariant","holds":false,"states":1400},
        {"name":"ReachHandover","kind":"reach","holds":true,"states":3}],
        "violations":[{"property":"HandleExportCancelUnknown","steps":1,
        "trace":[{"action":"ExportDir","params":{"r":0,"d":"/a","p":1}}],
        "repair":"IgnoreUnknownCancel"}],"verdict":"as expected","cached":false}
        """
            .replace("\n", ""),
        json(violating()));
  }
}
