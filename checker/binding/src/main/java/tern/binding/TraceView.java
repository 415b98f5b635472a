package tern.binding;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tern.engine.report.Paper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.util.RawValue;

/// A trace with its explanation, in each format that every protocol supports.
public interface TraceView {
  /// Whether the trace ends in a violation.
  boolean violates();

  /// Returns the number of steps.
  int length();

  /// Returns the steps as JSON objects, without their states.
  List<ObjectNode> steps();

  /// Returns a sequence diagram for a terminal.
  String diagram(Paper paper, Detail detail);

  /// Returns a Mermaid sequence diagram.
  String mermaid();

  /// Returns this trace with the header that it needs in `file`, which is null for standard output.
  default TraceView storedIn(@Nullable Path file) {
    return this;
  }

  /// Returns the trace in Tern's NDJSON format.
  String ndjson();

  /// Returns the trace in Apalache's Informal Trace Format.
  String itf();

  /// Returns a log with vector clocks for ShiViz. Only a trace of Ceph's model has one.
  default Optional<String> shiviz() {
    return Optional.empty();
  }

  /// The texts of a `.tla` and a `.cfg` file with which TLC replays a trace.
  record TlaModule(String text, String configuration) {}

  /// Returns the trace as the TLA+ module `name`. Only a trace of Ceph's model has one.
  default Optional<TlaModule> module(String name) {
    return Optional.empty();
  }

  /// Returns the JSON data that the browser page needs to show the trace.
  ObjectNode page();

  /// Returns the data of a page that has one graph, which is given as JSON.
  static ObjectNode pageData(String title, String graph) {
    var data = JsonNodeFactory.instance.objectNode().put("title", title);
    data.putArray("graphs").addRawValue(new RawValue(graph));
    return data;
  }
}
