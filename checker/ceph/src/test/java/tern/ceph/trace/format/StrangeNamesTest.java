package tern.ceph.trace.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;
import tern.binding.Binding;
import tern.binding.report.TraceConclusion;
import tern.ceph.codec.SmallModel;
import tern.ceph.trace.describe.KernelMachine;
import tern.engine.report.Paper;
import tern.engine.text.Plain;
import tern.tla.trace.TraceHeader;
import tern.tla.trace.TraceReplay;
import tern.tla.trace.ValuePath;
import tools.jackson.databind.json.JsonMapper;

/// Checks that every format escapes control characters and markup in the names of a trace.
final class StrangeNamesTest {
  /// A directory name with characters that are special to terminals, Mermaid or HTML.
  private static final String NAME = "/\033[31mx\n\u202E;#1;<b>&lt;%%{a}%%\"\\";

  private static String told(TraceFormat format) throws IOException {
    var trace =
        TraceFile.read(
            SmallModel.SPEC.resolveSibling(
                "checker/ceph/src/test/resources/traces/declined-prep.ndjson"));
    var model = SmallModel.of("one").with("Exports", 1).with("Locks", 1).with("Waiters", 1);
    var replay = TraceReplay.run(trace, new KernelMachine(model.with("Stops", 1).model()));
    var behaviour = replay.behaviour();
    var account =
        new ExplainedTrace(
            TraceHeader.UNKNOWN, null, behaviour, List.of(), new TraceConclusion(true, "The end."));
    var states = TraceFormat.ITF.text(account, "", Paper.PLAIN);
    var file = Files.createTempFile("strange", ".json");
    try {
      Files.writeString(
          file, states.replace("\"/a\"", JsonMapper.shared().writeValueAsString(NAME)));
      var foreign = ValuePath.of(TraceFile.read(file));
      return format.text(
          new ExplainedTrace(
              TraceHeader.UNKNOWN,
              null,
              foreign,
              Legend.of(TraceHeader.UNKNOWN, "", foreign),
              new TraceConclusion(true, NAME)),
          "",
          Paper.PLAIN);
    } finally {
      Files.delete(file);
    }
  }

  private static void assertSeen(String text) {
    text.lines().forEach(line -> assertEquals(Plain.of(line), line));
  }

  @Test
  void aDiagramEscapesControlCharacters() throws IOException {
    var diagram = told(TraceFormat.TERMINAL);
    assertSeen(diagram);
    assertTrue(diagram.contains("/\\u001b[31mx\\u000a\\u202e;#1;<b>&lt;%%{a}%%\"\\"), diagram);
  }

  @Test
  void aMermaidDiagramEscapesItsLabels() throws IOException {
    var diagram = told(TraceFormat.MERMAID);
    assertSeen(diagram);
    assertTrue(
        diagram.contains("x\\u000a\\u202e#59;#35;1#59;#60;b>#38;lt#59;#37;#37;{a}#37;#37;\"\\"),
        diagram);
    assertFalse(diagram.replace("<br/>", "").contains("<"), diagram);
  }

  @Test
  void aGraphsNameIsEscaped() {
    var graph =
        Dot.of("a\"\n&amp;\\", SmallModel.of("one").model(), List.of(), Binding.MAX_DRAWN_STATES)
            .orElse("");
    assertEquals("digraph \"a\\\"\\\\u000a&amp;amp;\\\\\" {", graph.lines().findFirst().orElse(""));
  }
}
