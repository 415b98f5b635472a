package tern.binding.report;

import java.io.StringWriter;
import java.util.List;
import java.util.Locale;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;
import tern.binding.report.PropertyCase.Outcome;
import tern.engine.text.Plain;
import tern.engine.text.Text;

/// Writes results as JUnit XML for build servers.
///
/// The properties are checked together and cannot be timed separately, so the suite's whole
/// duration is attributed to the final test case.
public final class JUnitXml {
  private final XMLStreamWriter xml;

  private JUnitXml(XMLStreamWriter xml) {
    this.xml = xml;
  }

  /// The test cases of one model or class.
  ///
  /// @param className the name under which a build server groups the cases
  public record Suite(String name, String className, double seconds, List<PropertyCase> cases) {}

  /// Returns the XML document with the given suites.
  public static String of(List<Suite> suites) {
    var text = new StringWriter();
    try {
      var xml = XMLOutputFactory.newFactory().createXMLStreamWriter(text);
      new JUnitXml(xml).write(suites);
      xml.close();
    } catch (XMLStreamException e) {
      throw new IllegalStateException(e);
    }
    return text + "\n";
  }

  private void write(List<Suite> suites) throws XMLStreamException {
    xml.writeStartDocument("UTF-8", "1.0");
    line(0);
    xml.writeStartElement("testsuites");
    attribute("name", "tern check");
    totals(
        suites.stream().flatMap(suite -> suite.cases().stream()).toList(),
        suites.stream().mapToDouble(Suite::seconds).sum());
    for (var suite : suites) {
      line(1);
      xml.writeStartElement("testsuite");
      attribute("name", suite.name());
      totals(suite.cases(), suite.seconds());
      attribute("skipped", count(suite.cases(), Outcome.SKIPPED));
      for (var property : suite.cases()) {
        testCase(suite, property);
      }
      line(1);
      xml.writeEndElement();
    }
    line(0);
    xml.writeEndElement();
    xml.writeEndDocument();
  }

  private void totals(List<PropertyCase> cases, double seconds) throws XMLStreamException {
    attribute("tests", Integer.toString(cases.size()));
    attribute("failures", count(cases, Outcome.FAILURE));
    attribute("errors", count(cases, Outcome.ERROR));
    time(seconds);
  }

  private void time(double seconds) throws XMLStreamException {
    attribute("time", Text.format("%.3f", seconds));
  }

  /// Writes an attribute, replacing characters that XML does not allow, such as those in an odd
  /// model name.
  private void attribute(String name, String value) throws XMLStreamException {
    xml.writeAttribute(name, Plain.of(value));
  }

  private static String count(List<PropertyCase> cases, Outcome outcome) {
    return Long.toString(cases.stream().filter(it -> it.outcome() == outcome).count());
  }

  private void testCase(Suite suite, PropertyCase property) throws XMLStreamException {
    line(2);
    xml.writeStartElement("testcase");
    attribute("classname", suite.className());
    attribute("name", property.name());
    time(property.equals(suite.cases().getLast()) ? suite.seconds() : 0);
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
        xml.writeStartElement(property.outcome().name().toLowerCase(Locale.ROOT));
        attribute("message", property.message());
        if (property.outcome() != Outcome.SKIPPED) {
          attribute("type", property.outcome() == Outcome.ERROR ? "timeout" : "difference");
        }
        xml.writeCharacters(Plain.of(property.message())); // some servers show only the content
        xml.writeEndElement();
        line(2);
      }
    }
    xml.writeEndElement();
  }

  private void line(int depth) throws XMLStreamException {
    xml.writeCharacters("\n" + "  ".repeat(depth));
  }
}
