package tern.checker.model;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import tern.checker.model.TlaModule.Definition;
import tern.checker.tlc.SpecService;
import tern.checker.tlc.TlcException;
import tern.checker.tlc.TlcJar;
import tern.checker.value.Value;
import tern.tla.Cleanup;
import tern.tla.UserError;
import tern.tla.config.Excerpt;

/// The module that lies beside a model and is called like it, `NAME.tla`: what the model names and
/// the spec does not define. It is read only if a name calls for it.
final class OwnModule {
  /// TLC repeats whole values in what it says.
  private static final int LONGEST = 250;

  /// What is evaluated, for a spec that defines this.
  private record Question(Map<String, Definition> definitions, String operator) {}

  /// TLC takes a second to start, and a command may read its model more than once.
  private static final Map<Question, Value> ANSWERS = new ConcurrentHashMap<>();

  private final Path spec;
  private final Path file;
  private @Nullable SpecModules modules;

  /// @param spec the directory of the spec
  OwnModule(Path spec, Path file) {
    this.spec = spec;
    this.file = file;
  }

  Path file() {
    return file;
  }

  boolean exists() {
    return Files.isRegularFile(file);
  }

  private SpecModules modules() {
    SpecModules known = modules;
    if (known == null) {
      known = SpecModules.in(List.of(file.resolveSibling(""), spec), SpecModules.name(file));
      modules = known;
    }
    return known;
  }

  /// An operator that the module defines or extends, null if there is none.
  @Nullable Definition operator(String name) {
    return modules().operator(name);
  }

  /// The names of all of them that have no parameters.
  Set<String> names() {
    return modules().names();
  }

  /// The value of an operator, by TLC; a [UserError] says why it has none.
  Value value(String operator) {
    return ANSWERS.computeIfAbsent(
        new Question(modules().operators(), operator), _ -> evaluate(operator));
  }

  private Value evaluate(String operator) {
    RootModule root = RootModule.of(spec, file, "");
    // Whatever the topology is, TLC wants to know one.
    String config = "SPECIFICATION Spec\nCONSTANT Shape = \"one\"\n";
    try (SpecService service = SpecService.open(TlcJar.bundled(), root.with(config), 1)) {
      return service.constant(operator);
    } catch (TlcException e) {
      throw new UserError(operator + ": " + Excerpt.of(e.fault().toString(), LONGEST), e);
    } finally {
      Cleanup.delete(root.file().resolveSibling(""));
    }
  }
}
