package tern.cli.html;

import java.nio.file.Path;
import tern.binding.TraceView;
import tern.support.UserError;
import tern.tla.trace.SavedTraceFile;
import tools.jackson.databind.node.ObjectNode;

/// Reads the file in which a failed test has saved its trace.
public final class SavedTrace {
  private SavedTrace() {}

  /// Returns the page's data for the trace in `file`; throws a [UserError] if there is none.
  public static ObjectNode read(Path file) {
    var graph = SavedTraceFile.read(file).graph();
    return TraceView.pageData(graph.required("model").stringValue(), graph.toString());
  }
}
