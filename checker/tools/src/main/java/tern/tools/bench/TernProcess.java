package tern.tools.bench;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import tern.cli.command.ExitCodes;
import tern.support.Cleanup;
import tern.tla.tlc.TlcJar;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A Tern command that has run in a separate process, started through the launcher as a user would
/// start it.
///
/// @param json the command's output
record TernProcess(JsonNode json, TimedProcess ended) {

  /// The heap limit, low enough for two of these processes to run at the same time.
  private static final String HEAP = "-XX:MaxRAMPercentage=45";

  /// Runs a command that prints one JSON object. A search may be cut short.
  static TernProcess run(List<String> arguments) {
    var command = new ArrayList<>(List.of(System.getProperty("tern.launcher", "checker/tern")));
    command.addAll(arguments);
    var builder = new ProcessBuilder(command);
    builder.environment().put("TERN_OPTS", HEAP);
    builder.environment().put(Cleanup.CHILD, "bench");
    var ended = TimedProcess.run(builder);
    if (!Set.of(ExitCodes.PASSED, ExitCodes.VIOLATED).contains(ended.exitCode())
        && !ended.output().contains("\"complete\":false")) {
      throw ended.failure("tern " + String.join(" ", arguments));
    }
    return new TernProcess(JsonMapper.shared().readTree(ended.output()), ended);
  }

  /// Runs a command on a TLA+ spec, with one thread.
  static TernProcess onSpec(String name, Path module, TlcJar tlc, String... options) {
    var command = new ArrayList<>(List.of(name, module.toString(), "--json", "--threads", "1"));
    command.addAll(List.of(options));
    if (!tlc.equals(TlcJar.bundled())) {
      command.addAll(List.of("--tlc", tlc.path().toString()));
    }
    return run(command);
  }

  /// Returns the measurement of `tern explore`.
  Sample explored() {
    var kernel = json.path("kernel");
    var memory = json.path("memory");
    return new Sample(
        kernel.path("distinct").asLong(),
        kernel.path("transitions").asLong(),
        kernel.path("seconds").asDouble(ended.wall()),
        ended.wall(),
        ended.processor(),
        memory.path("bytesPerState").asDouble(0),
        memory.path("peakResidentSet").asLong(0));
  }
}
