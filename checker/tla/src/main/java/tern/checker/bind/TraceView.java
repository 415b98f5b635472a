package tern.checker.bind;

import java.util.List;
import tern.harness.Paper;
import tools.jackson.databind.node.ObjectNode;

/// A trace with its explanation, in each format that every protocol supports.
public interface TraceView {
  /// Whether the trace ends in a violation.
  boolean violates();

  /// Returns the number of steps.
  int length();

  /// Returns the steps as JSON objects, without their states.
  List<ObjectNode> steps();

  /// Returns a sequence diagram for a terminal.
  String diagram(Paper paper);

  /// Returns a Mermaid sequence diagram.
  String mermaid();

  /// Returns the trace in Tern's NDJSON format.
  String ndjson();

  /// Returns the trace in Apalache's Informal Trace Format.
  String itf();

  /// Returns the JSON data that the browser page needs to show the trace.
  ObjectNode page();
}
