package tern.checker.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TestCensusTest {
  @ParameterizedTest
  @CsvSource({"aTestMustHaveRun[1], '', 0", "aTestMustHaveRun, <skipped/>, 1", "another, '', 1"})
  void aTestMustHaveRun(String reported, String result, int missing, @TempDir Path target)
      throws Exception {
    Files.copy(
        Path.of("target/test-classes/tern/checker/tools/TestCensusTest.class"),
        Files.createDirectory(target.resolve("test-classes")).resolve("A.class"));
    Files.writeString(
        Files.createDirectory(target.resolve("surefire-reports")).resolve("a.xml"),
        "<testsuite><testcase classname='%s' name='%s'>%s</testcase></testsuite>"
            .formatted(getClass().getName(), reported, result));
    assertEquals(missing, TestCensus.notRun(target).size());
  }
}
