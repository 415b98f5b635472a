package tern.cli.html;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Base64;
import java.util.zip.GZIPInputStream;
import tern.binding.TraceView;
import tern.engine.page.PageTrace;
import tern.support.TextFiles;
import tern.support.UserError;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Reads the file in which a failed test has saved its trace.
public final class SavedTrace {
  private SavedTrace() {}

  /// Returns the page's data for the trace in `file`; throws a [UserError] if there is none.
  public static ObjectNode read(Path file) {
    var text = TextFiles.read(file);
    try {
      var json = JsonMapper.shared().readTree(text);
      int version = json.path("ternPage").asInt(0);
      if (version > PageTrace.VERSION) {
        throw new UserError(
            file + " was written by a later release of Tern; open it with that release");
      }
      if (version != PageTrace.VERSION) {
        throw new UserError(file + " is not the trace of a failed test");
      }
      var graph = json.required("graph");
      graph.required("trace").required("headline").stringValue(); // throws if it is missing
      var packed = Base64.getDecoder().decode(graph.required("packed").stringValue());
      try (var zip = new GZIPInputStream(new ByteArrayInputStream(packed))) {
        zip.transferTo(OutputStream.nullOutputStream()); // verifies the checksum
      }
      return TraceView.pageData(graph.required("model").stringValue(), graph.toString());
    } catch (IOException | JacksonException | IllegalArgumentException e) {
      throw new UserError(file + " is damaged or incomplete; run its test again", e);
    }
  }
}
