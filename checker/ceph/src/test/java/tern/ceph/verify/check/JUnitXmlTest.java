package tern.ceph.verify.check;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.StringReader;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.transform.stream.StreamSource;
import javax.xml.validation.SchemaFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import tern.binding.report.PropertyCase;
import tern.ceph.model.file.Manifest;
import tern.ceph.model.file.Manifest.Expected;
import tern.engine.text.Plain;

final class JUnitXmlTest {

  private static Expected expecting(Manifest.Violation... violations) {
    return new Expected(1500, 2600, 12, "ab", false, List.of(), List.of(violations));
  }

  private static Manifest.Violation known(String name, int steps) {
    return new Manifest.Violation(name, steps, "L1", "IgnoreUnknownCancel");
  }

  /// Validates a report against the schema, and each of its suites separately.
  private static void validate(String xml) throws Exception {
    var schema =
        SchemaFactory.newInstance(XMLConstants.W3C_XML_SCHEMA_NS_URI)
            .newSchema(JUnitXmlTest.class.getResource("junit.xsd"));
    schema.newValidator().validate(new StreamSource(new StringReader(xml)));
    for (var suite :
        Pattern.compile("(?s)<testsuite .*?</testsuite>").matcher(xml).results().toList()) {
      schema.newValidator().validate(new StreamSource(new StringReader(suite.group())));
    }
  }

  @Test
  void anExpectedViolationPassesWithANote() {
    assertEquals(
        """
        <?xml version="1.0" encoding="UTF-8"?>
        <testsuites name="tern check" tests="4" failures="0" errors="0" time="3.500">
          <testsuite name="cancel under seed" tests="4" failures="0" errors="0" time="3.500" skipped="0">
            <testcase classname="cancel.seed" name="NoAssertionInv" time="0.000">
              <system-out>violated: see the test cases of the assertions that failed</system-out>
            </testcase>
            <testcase classname="cancel.seed" name="ReachHandover" time="0.000"></testcase>
            <testcase classname="cancel.seed" name="HandleExportCancelUnknown" time="0.000">
              <system-out>violated in 1 step, as expected; repaired by IgnoreUnknownCancel</system-out>
            </testcase>
            <testcase classname="cancel.seed" name="as the manifest says" time="3.500">
              <system-out>1,500 states, 2,600 steps, depth 12. The TLA+ spec and the Java code agree in every state and step. \
        Guarantees: one owner: not established; no lost update: not established; no abort: fails; no hang: not established. \
        The variant seed models Ceph 14 (Nautilus), with its bugs. Properties test each guarantee indirectly. \
        Bounds: 2 ranks, 2 directories, no client, no crash; every budget is 0. \
        An abort ends some traces early, so no step after it was checked. \
        Not checked: whether the invariants hold, liveness.</system-out>
            </testcase>
          </testsuite>
        </testsuites>
        """,
        CaseSuites.xml(List.of(CaseReportTest.violating())));
  }

  @Test
  void aDifferenceIsAFailure() {
    assertEquals(
        List.of(
            new PropertyCase("NoAssertionInv", PropertyCase.Outcome.PASSED, ""),
            new PropertyCase(
                "as the manifest says",
                PropertyCase.Outcome.FAILURE,
                "spec and kernel differ, after 7 equal states")),
        CaseSuites.cases(CaseReportTest.differing()));
  }

  private static PropertyCase only(String name, CaseReport report) {
    return CaseSuites.cases(report).stream()
        .filter(it -> it.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void aViolationThatTheManifestDoesNotHaveIsAFailure() {
    assertEquals(
        new PropertyCase(
            CaseReportTest.CANCEL,
            PropertyCase.Outcome.FAILURE,
            "violated in 1 step, which is not expected"),
        only(CaseReportTest.CANCEL, CaseReportTest.violating(expecting())));
  }

  @Test
  void aViolationInOtherStepsThanExpectedIsAFailure() {
    assertEquals(
        new PropertyCase(
            CaseReportTest.CANCEL,
            PropertyCase.Outcome.FAILURE,
            "violated in 1 step, but the manifest expects 7"),
        only(
            CaseReportTest.CANCEL,
            CaseReportTest.violating(expecting(known(CaseReportTest.CANCEL, 7)))));
  }

  @Test
  void aViolationThatIsExpectedAndMissingIsAFailure() {
    assertEquals(
        new PropertyCase(
            "RestInv",
            PropertyCase.Outcome.FAILURE,
            "not violated, but the manifest expects a violation in 22 steps"),
        only(
            "RestInv",
            CaseReportTest.violating(
                expecting(known(CaseReportTest.CANCEL, 1), known("RestInv", 22)))));
  }

  @Test
  void aReportHasTheStandardElements() {
    var xml = CaseSuites.xml(List.of(CaseReportTest.violating(), CaseReportTest.differing()));
    assertDoesNotThrow(() -> validate(xml));
    assertThrows(SAXException.class, () -> validate(xml.replace("testcase", "test")));
    assertThrows(SAXException.class, () -> validate(xml.replace("failures=", "failed=")));
  }

  @Test
  void propertiesUndecidedAtTheTimeLimitAreSkipped() throws Exception {
    var report = CaseReportTest.unfinished(expecting(known("RestInv", 22)));
    assertEquals(
        List.of(
            new PropertyCase(
                "AuditInv", PropertyCase.Outcome.SKIPPED, "out of time; not violated so far"),
            new PropertyCase(
                "ReachHandover", PropertyCase.Outcome.SKIPPED, "out of time; not found so far"),
            new PropertyCase("ReachCancel", PropertyCase.Outcome.PASSED, ""),
            new PropertyCase(
                "EndsProp", PropertyCase.Outcome.SKIPPED, "not checked: TLC did not finish"),
            new PropertyCase(
                "RestInv",
                PropertyCase.Outcome.SKIPPED,
                "out of time; not violated so far, but the manifest expects a violation in 22 steps"),
            new PropertyCase("as the manifest says", PropertyCase.Outcome.ERROR, "out of time")),
        CaseSuites.cases(report));
    var xml = CaseSuites.xml(List.of(report));
    validate(xml);
    assertTrue(
        xml.contains("tests=\"6\" failures=\"0\" errors=\"1\" time=\"1.500\" skipped=\"4\""), xml);
  }

  @Test
  void aReportIsWellFormedWhateverAModelIsCalled() throws Exception {
    var name = "a\"b'<c>&amp;]]>\033[31m\n\0\uD800\uFFFF\u202E-->";
    var xml = CaseSuites.xml(List.of(CaseReportTest.differing(name)));
    validate(xml);
    var document =
        DocumentBuilderFactory.newInstance()
            .newDocumentBuilder()
            .parse(new InputSource(new StringReader(xml)));
    var suite = (Element) document.getElementsByTagName("testsuite").item(0);
    assertEquals(Plain.of(name) + " under sound", suite.getAttribute("name"));
    var failure = (Element) document.getElementsByTagName("failure").item(0);
    assertEquals(Plain.of(name) + " differs", failure.getAttribute("message"));
  }

  @Test
  void timesDoNotDependOnTheLocale() throws Exception {
    var before = Locale.getDefault();
    try {
      Locale.setDefault(Locale.GERMANY);
      validate(CaseSuites.xml(List.of(CaseReportTest.violating())));
    } finally {
      Locale.setDefault(before);
    }
  }
}
