package tern.checker.check;

import java.io.StringWriter;
import java.util.List;
import java.util.Locale;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;
import tern.checker.check.PropertyCase.Outcome;
import tern.harness.Plain;

/// Reports as a JUnit XML report, which build servers read: a suite for each model under a
/// protocol, a test case for each of its properties, and one for what else the manifest says.
///
/// The properties are checked together: their time is that of the last case.
public final class JUnitXml {
  private final XMLStreamWriter xml;

  private JUnitXml(XMLStreamWriter xml) {
    this.xml = xml;
  }

  public static String of(List<Report> reports) {
    var text = new StringWriter();
    try {
      var xml = XMLOutputFactory.newFactory().createXMLStreamWriter(text);
      new JUnitXml(xml).suites(reports);
      xml.close();
    } catch (XMLStreamException e) {
      throw new IllegalStateException(e);
    }
    return text + "\n";
  }

  private void suites(List<Report> reports) throws XMLStreamException {
    var cases = reports.stream().map(PropertyCase::of).toList();
    xml.writeStartDocument("UTF-8", "1.0");
    line(0);
    xml.writeStartElement("testsuites");
    attribute("name", "tern check");
    totals(
        cases.stream().flatMap(List::stream).toList(),
        reports.stream().mapToDouble(Report::seconds).sum());
    for (int i = 0; i < reports.size(); i++) {
      suite(reports.get(i), cases.get(i));
    }
    line(0);
    xml.writeEndElement();
    xml.writeEndDocument();
  }

  private void suite(Report report, List<PropertyCase> cases) throws XMLStreamException {
    line(1);
    xml.writeStartElement("testsuite");
    attribute("name", report.work().model() + " under " + report.work().protocol());
    totals(cases, report.seconds());
    attribute("skipped", count(cases, Outcome.SKIPPED));
    for (var property : cases) {
      testCase(report, property, property.equals(cases.getLast()) ? report.seconds() : 0);
    }
    line(1);
    xml.writeEndElement();
  }

  private void totals(List<PropertyCase> cases, double seconds) throws XMLStreamException {
    attribute("tests", Integer.toString(cases.size()));
    attribute("failures", count(cases, Outcome.FAILURE));
    attribute("errors", count(cases, Outcome.ERROR));
    time(seconds);
  }

  private void time(double seconds) throws XMLStreamException {
    attribute("time", String.format(Locale.ROOT, "%.3f", seconds));
  }

  /// An attribute of characters that XML has, whatever a model is called.
  private void attribute(String name, String value) throws XMLStreamException {
    xml.writeAttribute(name, Plain.of(value));
  }

  private static String count(List<PropertyCase> cases, Outcome outcome) {
    return Long.toString(cases.stream().filter(it -> it.outcome() == outcome).count());
  }

  private void testCase(Report report, PropertyCase property, double seconds)
      throws XMLStreamException {
    line(2);
    xml.writeStartElement("testcase");
    attribute("classname", report.work().model() + "." + report.work().protocol());
    attribute("name", property.name());
    time(seconds);
    switch (property.outcome()) {
      case PASSED -> {
        if (!property.message().isEmpty()) {
          line(3);
          xml.writeStartElement("system-out");
          xml.writeCharacters(Plain.of(property.message()));
          xml.writeEndElement();
          line(2);
        }
      }
      case FAILURE, ERROR, SKIPPED -> {
        line(3);
        xml.writeEmptyElement(property.outcome().name().toLowerCase(Locale.ROOT));
        attribute("message", property.message());
        if (property.outcome() != Outcome.SKIPPED) {
          attribute("type", property.outcome() == Outcome.ERROR ? "timeout" : "difference");
        }
        line(2);
      }
    }
    xml.writeEndElement();
  }

  private void line(int depth) throws XMLStreamException {
    xml.writeCharacters("\n" + "  ".repeat(depth));
  }
}
