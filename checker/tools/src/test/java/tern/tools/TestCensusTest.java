package tern.tools;

import static java.lang.constant.ConstantDescs.MTD_void;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.lang.classfile.Annotation;
import java.lang.classfile.ClassFile;
import java.lang.classfile.attribute.RuntimeVisibleAnnotationsAttribute;
import java.lang.constant.ClassDesc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Takes the census of a build with one test class, `example.SomeTest`, whose one test is `works`.
final class TestCensusTest {
  private static final Set<String> THE_TEST = Set.of("SomeTest#works");

  @TempDir private Path target = Path.of("");

  /// Generates the class. If it were compiled from source, the real census would report its test.
  @BeforeEach
  void writeTestClass() throws IOException {
    var isTest =
        RuntimeVisibleAnnotationsAttribute.of(Annotation.of(ClassDesc.of(Test.class.getName())));
    var classes = Files.createDirectory(target.resolve("test-classes"));
    ClassFile.of()
        .buildTo(
            classes.resolve("SomeTest.class"),
            ClassDesc.of("example.SomeTest"),
            type -> type.withMethod("works", MTD_void, ClassFile.ACC_NATIVE, m -> m.with(isTest)));
  }

  /// Returns the tests that have not run, by a report with one `testcase` element.
  private Set<String> notRun(String reportedName, String content) throws Exception {
    Files.writeString(
        Files.createDirectory(target.resolve("surefire-reports")).resolve("report.xml"),
        "<testsuite><testcase classname='example.SomeTest' name='%s'>%s</testcase></testsuite>"
            .formatted(reportedName, content));
    return TestCensus.notRun(target);
  }

  @Test
  void aTestThatIsReportedWithItsParametersHasRun() throws Exception {
    assertEquals(Set.of(), notRun("works[1]", ""));
  }

  @Test
  void aSkippedTestHasNotRun() throws Exception {
    assertEquals(THE_TEST, notRun("works", "<skipped/>"));
  }

  @Test
  void aTestThatNoReportNamesHasNotRun() throws Exception {
    assertEquals(THE_TEST, notRun("another", ""));
  }
}
