package tern.tools.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import tern.support.UserError;

final class TimedProcessTest {
  private static TimedProcess succeed(String script) {
    return TimedProcess.succeed(Path.of("."), List.of("sh", "-c", script));
  }

  @Test
  void aNoticeOnStandardErrorIsCapturedApartFromTheOutput() {
    var ended = succeed("echo result; echo notice >&2");
    assertEquals("result", ended.output().strip());
    assertEquals("notice", ended.errors().strip());
  }

  @Test
  void aFailureQuotesStandardErrorAndTheOutput() {
    var error = assertThrows(UserError.class, () -> succeed("echo out; echo err >&2; exit 3"));
    assertEquals("sh failed with exit code 3: err\nout", error.getMessage());
  }
}
