package tern.ceph.replay;

import static tern.ceph.replay.SharedTlc.TLC;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import tern.binding.Detail;
import tern.binding.report.TraceConclusion;
import tern.ceph.trace.describe.Actions;
import tern.ceph.trace.describe.TraceDescription;
import tern.ceph.trace.format.Diagram;
import tern.engine.report.Paper;
import tern.tla.trace.ValuePath;

/// The report of a [Mismatch].
record FailureReport(Mismatch mismatch) {
  /// Returns the step, the fields that differ, and the places of the action or property.
  String beginning() {
    var subject = mismatch.subject;
    if (subject.equals(Mismatch.NO_SUBJECT)) {
      return String.valueOf(mismatch.getMessage());
    }
    var outline = TLC.on(mismatch.path.model()).outline();
    return "%s\n  spec:   %s\n  kernel: %s"
        .formatted(
            mismatch.getMessage(), Places.inSpec(outline, subject), Places.inKernel(subject));
  }

  /// Returns a sequence diagram of the path, after saving it as `target/NAME.paths`.
  String diagram(String name) {
    var trace = mismatch.trace;
    var moves =
        trace.stream()
            .skip(1)
            .map(it ->
                new ValuePath.Move(
                    Actions.call(it.action().name(), it.action().parameters()), it.state()))
            .toList();
    var story = TraceDescription.of(new ValuePath(trace.getFirst().state(), moves));
    var legend =
        List.of(
            "Shrunk from " + mismatch.path.origin(),
            "Saved as " + save(name),
            "The diagram shows the spec's outcome of each step that the spec allows.");
    var conclusion = new TraceConclusion(true, "✗ Spec and kernel differ here.");
    return Diagram.of(story, legend, conclusion, Paper.PLAIN, Detail.BRIEF);
  }

  private Path save(String name) {
    try {
      return Files.writeString(Path.of("target", name + ".paths"), PathFile.text(mismatch.path));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
