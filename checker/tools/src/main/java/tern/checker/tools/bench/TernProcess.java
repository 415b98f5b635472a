package tern.checker.tools.bench;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import tern.checker.cli.Main;
import tern.tla.UserError;
import tern.tla.support.Cleanup;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A Tern command that runs in a separate process, started through the launcher as a user would
/// start it.
///
/// @param begin the value of [System#nanoTime] at the start
record TernProcess(List<String> arguments, long begin, Process process) {

  /// The heap limit, low enough for two of these processes to run at the same time.
  private static final String HEAP = "-XX:MaxRAMPercentage=45";

  /// Starts a command that prints one JSON object.
  static TernProcess start(List<String> arguments) {
    var tern = System.getProperty("tern.launcher", "checker/tern");
    var command = new ArrayList<String>(List.of(tern));
    command.addAll(arguments);
    var builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
    builder.environment().put("TERN_OPTS", HEAP);
    builder.environment().put(Cleanup.CHILD, "bench");
    long begin = System.nanoTime();
    try {
      return new TernProcess(arguments, begin, Cleanup.start(builder));
    } catch (IOException e) {
      throw new UserError("cannot start " + tern + ": " + e.getMessage(), e);
    }
  }

  /// Waits for a `tern explore` process to end, and returns its measurement.
  Sample explored() {
    var json = await();
    var kernel = json.path("kernel");
    var memory = json.path("memory");
    return new Sample(
        kernel.path("distinct").asLong(),
        kernel.path("transitions").asLong(),
        kernel.path("seconds").asDouble(),
        (System.nanoTime() - begin) / 1e9,
        memory.path("bytesPerState").asDouble(0),
        memory.path("peakResidentSet").asLong(0));
  }

  /// Waits for the process to end, and returns the JSON that it printed.
  JsonNode await() {
    try (InputStream out = process.getInputStream()) {
      var text = out.readAllBytes();
      int code = process.waitFor();
      if (!Set.of(Main.HOLDS, Main.VIOLATED).contains(code)) {
        throw new UserError(
            "tern " + String.join(" ", arguments) + " failed with exit code " + code);
      }
      return JsonMapper.shared().readTree(text);
    } catch (IOException e) {
      throw new UserError("tern " + String.join(" ", arguments) + ": " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UserError("interrupted", e);
    }
  }
}
