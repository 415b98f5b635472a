package tern.cli.fuzz;

import io.vavr.Lazy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import tern.binding.FuzzTarget;
import tern.cli.html.BuiltPage;
import tern.cli.html.PageFile;
import tern.engine.shrink.ShrunkViolation;
import tern.engine.text.OneLine;
import tern.engine.usercode.OptionalWork;
import tern.support.OutputFile;
import tern.support.UserError;
import tools.jackson.databind.node.ObjectNode;

/// Writes a JUnit test and an HTML page beside each trace that the fuzzer has saved. Both can be
/// derived from the trace, so a failure is only noted, and does not end the campaign.
final class DerivedFiles {
  private final FuzzTarget target;
  private final Consumer<String> notes;
  private final boolean writesTests;
  private final Deque<Page> queuedPages = new ArrayDeque<>();
  private boolean writesPages = true;

  private record Page(Path file, ShrunkViolation found) {}

  /// Prepares to write to `output`, if present, and tells `notes` if no tests can be written there.
  DerivedFiles(FuzzTarget target, Optional<ViolationFiles> output, Consumer<String> notes) {
    this.target = target;
    this.notes = notes;
    this.writesTests = output.isPresent() && canWriteTests(output.get().directory());
  }

  private boolean canWriteTests(Path directory) {
    try {
      target.requireTests(directory);
      return true;
    } catch (UserError e) {
      notes.accept("tern: no JUnit tests will be written: " + e.getMessage());
      return false;
    }
  }

  /// Writes the test for the violation in `traceFile`, unless that test exists.
  void writeTest(Path traceFile, ShrunkViolation found) {
    var test = ViolationFiles.test(traceFile);
    if (writesTests && !Files.exists(test)) {
      attempt(test, () -> target.writeTest(test, found.name(), found.schedule()));
    }
  }

  /// Queues the page for `traceFile` until the run has ended.
  void queuePage(Path traceFile, ShrunkViolation found) {
    queuedPages.add(new Page(ViolationFiles.page(traceFile), found));
  }

  /// Writes the queued pages. The first trace of Ceph's model builds the page's code if necessary.
  void writeQueuedPages() {
    var built = Lazy.of(this::builtPage);
    while (writesPages && !queuedPages.isEmpty()) {
      var page = queuedPages.remove();
      attempt(
          page.file(),
          () -> OutputFile.write(page.file(), PageFile.of(dataOf(page.found()), built)));
    }
  }

  private ObjectNode dataOf(ShrunkViolation found) {
    try {
      return OptionalWork.page(
          () -> target.view(found.name(), found.cause(), found.schedule()).page());
    } catch (ExecutionException e) {
      var reason = e.getCause() instanceof UserError it ? it.getMessage() : e.getMessage();
      throw new UserError(OneLine.of(String.valueOf(reason)), e);
    }
  }

  /// Returns the directory of the built page. A failed build is not repeated for further pages.
  private Path builtPage() {
    try {
      return BuiltPage.directory();
    } catch (UserError e) {
      writesPages = false;
      throw new UserError("cannot write the HTML pages: " + e.getMessage(), e);
    }
  }

  private void attempt(Path file, Runnable write) {
    try {
      write.run();
    } catch (UserError e) {
      notes.accept("tern: skipping %s: %s".formatted(file, e.getMessage()));
    }
  }
}
