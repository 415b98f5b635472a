package tern.checker.tools.docs;

import java.nio.file.Files;
import java.nio.file.Path;
import tern.checker.tools.bench.ResultsText;
import tern.tla.UserError;
import tern.tla.support.TextFiles;
import tools.jackson.core.JacksonException;

/// Generates the manual's block of benchmark results.
final class BenchPart {
  private BenchPart() {}

  /// Returns the results stored in `checker/tools/bench.json`, formatted as `tern bench` prints
  /// them, or an empty string if that file is missing.
  static String of(Path home) {
    var file = home.resolve("checker/tools/bench.json");
    if (!Files.isRegularFile(file)) {
      return "";
    }
    try {
      var results = ResultsText.read(TextFiles.read(file));
      return "```text\n" + String.join("\n", ResultsText.lines(results)) + "\n```\n";
    } catch (JacksonException e) {
      throw new UserError(
          file + " is not the JSON that tern bench writes: " + e.getOriginalMessage(), e);
    }
  }
}
