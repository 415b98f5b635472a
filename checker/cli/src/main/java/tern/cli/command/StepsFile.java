package tern.cli.command;

import static java.util.stream.Collectors.joining;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import tern.binding.CommandResult;
import tern.binding.Installation;
import tern.ceph.model.file.ModelPath;
import tern.engine.text.Plain;
import tern.engine.text.Shell;
import tern.harness.Fault;
import tern.support.TextFiles;
import tern.support.UserError;
import tern.tla.trace.HeadJson;
import tern.tla.trace.TraceFormatException;
import tern.tla.trace.TraceHeader;
import tools.jackson.core.JacksonException;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.json.JsonMapper;

/// The contents of a `.steps` file: the fuzzer's names for steps that may include network faults.
///
/// ```text
/// {"ternSteps":1,"model":"handover","protocol":"sound","repairs":[],"set":{},"network":["loss"],"faults":1}
/// ExportDir(r0, /a, r1)
/// Lose(r0, r1)
/// ```
///
/// A name that would not survive as a plain line is written as a JSON string. Files of earlier
/// releases have no header and no such strings.
///
/// @param head the model and its settings; [TraceHeader#UNKNOWN] if the file has no header
/// @param faults the maximum number of network faults
/// @param predicate the predicate that the fuzzer searched for; empty if it searched for violations
public record StepsFile(
    TraceHeader head, List<Fault> network, int faults, String predicate, List<String> steps) {
  public static final String SUFFIX = ".steps";

  private static final String FORMAT = "ternSteps";
  private static final JsonMapper JSON =
      JsonMapper.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();

  public boolean hasHeader() {
    return head.model() != null;
  }

  /// Returns the text to write to `file`.
  public String text(Path file) {
    var header = JSON.createObjectNode().put(FORMAT, 1);
    HeadJson.addTo(header, ModelPath.stored(head, file));
    network.stream().map(Fault::toString).forEach(header.putArray("network")::add);
    header.put("faults", faults);
    if (!predicate.isEmpty()) {
      header.put("predicate", predicate);
    }
    var lines = steps.stream().map(it -> isPlain(it) ? it : JSON.writeValueAsString(it));
    return CommandResult.text(
        Stream.concat(Stream.of(JSON.writeValueAsString(header)), lines).toList());
  }

  private static boolean isPlain(String step) {
    return !step.isEmpty() && !step.startsWith("\"") && step.equals(Plain.of(step).strip());
  }

  /// Throws a [UserError] with the command that replays `file`, if `text` is a list of steps.
  public static void refuseAsTrace(Path file, String text) {
    var start = text.stripLeading();
    boolean header = start.startsWith("{\"" + FORMAT + "\"");
    if (header
        || (file.toString().endsWith(SUFFIX) && !start.isEmpty() && !start.startsWith("{"))) {
      throw new UserError(
          "%s is a list of steps with network faults, not a trace; use %s fuzz %s--replay %s"
              .formatted(
                  file,
                  Installation.COMMAND,
                  header ? "" : "MODEL --network FAULT ",
                  Shell.quoted(file.toString())));
    }
  }

  /// Reads a file; throws a [UserError] if it is malformed or has no steps.
  public static StepsFile read(Path file) {
    var lines = TextFiles.read(file).lines().map(String::strip).toList();
    var saved = new StepsFile(TraceHeader.UNKNOWN, List.of(), 1, "", List.of());
    var steps = new ArrayList<String>();
    for (int i = 0; i < lines.size(); i++) {
      var line = lines.get(i);
      try {
        if (line.startsWith("{") && steps.isEmpty() && !saved.hasHeader()) {
          saved = header(file, line);
        } else if (line.startsWith("\"") && saved.hasHeader()) {
          steps.add(JSON.readTree(line).stringValue());
        } else if (!line.isEmpty()) {
          steps.add(line);
        }
      } catch (JacksonException | IllegalArgumentException | TraceFormatException e) {
        throw new UserError(
            "%s:%s: this line is damaged; copy the file again".formatted(file, i + 1), e);
      }
    }
    if (steps.isEmpty()) {
      throw new UserError(file + " has no steps");
    }
    return new StepsFile(saved.head, saved.network, saved.faults, saved.predicate, steps);
  }

  private static StepsFile header(Path file, String line) {
    if (!line.contains("\"" + FORMAT + "\"")) {
      throw new UserError(file + " is a JSON trace, not a list of steps; use tern replay");
    }
    var json = JSON.readTree(line);
    if (json.required(FORMAT).intValue() != 1) {
      throw new UserError(
          "%s has the format %s, but this release of Tern reads format 1"
              .formatted(file, json.get(FORMAT)));
    }
    var head = HeadJson.read(file.toString(), line);
    if (head.model() == null) {
      throw new IllegalArgumentException("the header names no model");
    }
    var network =
        json.path("network")
            .valueStream()
            .map(it -> Fault.valueOf(it.asString().toUpperCase(Locale.ROOT)));
    return new StepsFile(
        head,
        network.toList(),
        Math.max(1, json.path("faults").intValue(1)),
        json.path("predicate").stringValue(""),
        List.of());
  }

  /// Returns the end of the error message for a step that is not enabled.
  public String advice() {
    return hasHeader()
        ? "the file was written for %s --network %s"
            .formatted(head.words(), network.stream().map(Fault::toString).collect(joining(",")))
        : "give the model, --protocol, --repair, --set and --scale of the run that wrote the file";
  }
}
