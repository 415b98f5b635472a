package tern.jqwik;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tern.support.JavaLauncher;

/// Tests what happens at the end of a property that must fail. Each property runs in a JVM of its
/// own.
@Tag("exhaustive")
class EndOfPropertyTest {
  private static String outputOf(String property) throws IOException {
    var process =
        new ProcessBuilder(
                JavaLauncher.PATH,
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                "src/test/resources/Failing.java",
                property)
            .redirectErrorStream(true)
            .start();
    var output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertTrue(output.contains("failed: 1\n"), output);
    return output;
  }

  @ParameterizedTest
  @ValueSource(strings = {"SlowDriver", "SlowDriverWithDrawnLength"})
  void noDriverRunsAfterJqwikHasGivenUpShrinking(String property) throws IOException {
    var output = outputOf(property);
    assertTrue(output.contains("Shrinking timeout reached"), output);
    assertTrue(output.contains("later drivers: 0\n"), output);
  }

  @Test
  void aFailureUnderFlatMapPrintsNeitherAWarningNorAPass() throws IOException {
    var output = outputOf("DrawnLimit");
    assertFalse(output.contains("never read") || output.contains("none was cut off"), output);
  }

  @ParameterizedTest
  @CsvSource({
    "UnreadViolation, which the property never read",
    "HiddenField, has changed a field",
    "NoStep, No step of Stuck was taken"
  })
  void aPropertyFailsAlthoughEveryTryHasPassed(String property, String reason) throws IOException {
    var output = outputOf(property);
    assertTrue(output.contains(reason), output);
    assertFalse(output.contains("Steps in all"), output);
  }
}
