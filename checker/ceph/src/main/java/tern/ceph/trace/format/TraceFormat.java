package tern.ceph.trace.format;

import java.util.Locale;
import tern.ceph.trace.describe.TraceDescription;
import tern.engine.report.Paper;
import tern.tla.trace.ItfTrace;
import tern.tla.trace.NamedCall;
import tern.tla.trace.NdjsonTrace;

/// The output formats for a trace.
public enum TraceFormat {
  /// A sequence diagram for a terminal.
  TERMINAL,
  /// A Mermaid `sequenceDiagram`, for Markdown.
  MERMAID,
  /// Tern's own format: one line of JSON for each step.
  NDJSON,
  /// Apalache's Informal Trace Format: every state as JSON.
  ITF,
  /// A log with vector clocks, for ShiViz.
  SHIVIZ,
  /// A TLA+ module and its configuration, which make TLC replay the trace.
  TLA,
  /// The browser page with the trace embedded. For this format, [#text] returns only the trace to
  /// embed.
  HTML;

  /// The maximum number of steps in a trace that the page opens. Each step adds a row to the
  /// diagram and lengthens the page's URL.
  public static final int MAX_PAGE_STEPS = 2_000;

  /// Returns the format that the extension of a file's name stands for.
  public static TraceFormat ofFile(String name) {
    return switch (name.substring(Math.max(0, name.lastIndexOf('.'))).toLowerCase(Locale.ROOT)) {
      case ".ndjson", ".jsonl" -> NDJSON;
      case ".json", ".itf" -> ITF;
      case ".html", ".htm" -> HTML;
      case ".mmd", ".mermaid" -> MERMAID;
      case ".tla" -> TLA;
      default -> TERMINAL;
    };
  }

  /// Whether the format can be written for a trace whose model is unknown.
  public boolean isForAnyModel() {
    return this != SHIVIZ && this != TLA;
  }

  /// Returns a trace in this format.
  ///
  /// @param name the module name; used only by [#TLA]
  /// @param paper the width and colours; used only by [#TERMINAL]
  public String text(ExplainedTrace trace, String name, Paper paper) {
    return switch (this) {
      case TERMINAL ->
          Diagram.of(TraceDescription.of(trace.behaviour()), trace.legend(), trace.ending(), paper);
      case MERMAID -> Diagram.mermaid(TraceDescription.of(trace.behaviour()), trace.ending());
      case NDJSON ->
          NdjsonTrace.write(
              trace.headWithEnding(), trace.behaviour(), trace.behaviour().moves().isEmpty());
      case HTML -> NdjsonTrace.write(trace.head(), trace.behaviour(), /* withStates= */ true);
      case ITF -> itf(trace);
      case SHIVIZ -> ShiViz.of(trace.behaviour());
      case TLA -> TraceModule.module(name, trace);
    };
  }

  static String itf(ExplainedTrace trace) {
    return ItfTrace.write(
        trace.headWithEnding(), trace.behaviour(), TraceFile.SPEC.variables(), NamedCall::toString);
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
