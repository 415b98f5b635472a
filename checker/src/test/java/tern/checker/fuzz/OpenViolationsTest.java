package tern.checker.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tern.checker.model.ModelFile;
import tern.checker.validate.Validator;
import tern.kernel.Repair;
import tern.words.TraceFile;
import tern.words.causality.Breach;

/// What the repaired protocol still violates at larger bounds. Once one is repaired this fails:
/// then it becomes a finding.
final class OpenViolationsTest {
  private static final Path HOME = Path.of(System.getProperty("tern.home", ".."));

  @Test
  void eachTraceShowsItsViolationAndIsInTheManual() throws IOException {
    var manual = Files.readString(HOME.resolve("docs/fuzzing.md"));
    var repairs = Stream.of(Repair.values()).map(Repair::toString).toList();
    try (var files = Files.list(HOME.resolve("spec/open"))) {
      for (var path : files.toList()) {
        var trace = TraceFile.read(path);
        var head = trace.head();
        var file = ModelFile.find(HOME.resolve("spec/models"), String.valueOf(head.model()));
        var model =
            file.model(
                file.changed(
                    head.set().entrySet().stream().map(Object::toString).toList(), repairs));
        var validator = new Validator(model, trace);
        assertEquals(Optional.empty(), validator.run(), path.toString());
        var breach = Breach.named(String.valueOf(head.violates())).orElseThrow();
        assertTrue(breach.isIn(model, validator.last(), validator.last()), path.toString());
        assertTrue(manual.contains("spec/open/" + path.getFileName()), path.toString());
      }
    }
  }
}
