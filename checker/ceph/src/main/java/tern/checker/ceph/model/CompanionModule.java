package tern.checker.ceph.model;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import tern.checker.ceph.codec.ModelCodec;
import tern.checker.tlc.SpecService;
import tern.checker.tlc.TlcException;
import tern.checker.tlc.TlcJar;
import tern.checker.value.Value;
import tern.tla.UserError;
import tern.tla.support.Cleanup;
import tern.tla.support.Excerpt;

/// The optional module `NAME.tla` next to a model file `NAME.cfg`. It defines the operators that
/// the model uses and the spec lacks, and is read only when needed.
final class CompanionModule {
  /// The maximum length of a quoted TLC error, which may contain whole values.
  private static final int MAX_ERROR_LENGTH = 250;

  /// The key under which an operator's value is cached: the names of the module and the operator,
  /// and the texts of all modules that the operator may use.
  private record CacheKey(String module, List<String> texts, String operator) {}

  /// Caches evaluated operators, because TLC takes a second to start and a command may read its
  /// model more than once.
  private static final Map<CacheKey, Value> VALUES = new ConcurrentHashMap<>();

  private final Path spec;
  private final Path file;
  private @Nullable SpecModules modules;

  /// Creates a reader for the module in `file`, which need not exist.
  ///
  /// @param spec the directory of the spec
  CompanionModule(Path spec, Path file) {
    this.spec = spec;
    this.file = file;
  }

  Path file() {
    return file;
  }

  boolean exists() {
    return Files.isRegularFile(file);
  }

  /// Returns the operators that the module defines or imports.
  SpecModules modules() {
    SpecModules known = modules;
    if (known == null) {
      known = SpecModules.of(file, List.of(spec));
      // If this module itself has such a name, RootModule refuses that.
      RootModule.refuseEditedCopies(
          spec,
          known.parsed().editedCopies().stream()
              .filter(it -> !it.getFileName().equals(file.getFileName()))
              .toList());
      modules = known;
    }
    return known;
  }

  /// Evaluates an operator with TLC; throws a [UserError] if that fails.
  Value value(String operator) {
    return VALUES.computeIfAbsent(
        new CacheKey(SpecModules.name(file), modules().parsed().texts(), operator),
        _ -> evaluate(operator));
  }

  /// Returns the constants that an operator uses, with the values that they have in [#value].
  Map<String, Value> assumedBy(String operator) {
    var assumed = new LinkedHashMap<>(ModelCodec.DEFAULTS);
    assumed.put("Shape", Value.of("one"));
    assumed.keySet().retainAll(modules().parsed().usedBy(operator));
    return assumed;
  }

  private Value evaluate(String operator) {
    RootModule root = RootModule.of(spec, file, "");
    // TLC needs a value for Shape; any topology will do.
    String config = "SPECIFICATION Spec\nCONSTANT Shape = \"one\"\n";
    try (SpecService service = SpecService.open(TlcJar.bundled(), root.with(config), 1)) {
      return service.constant(operator);
    } catch (TlcException e) {
      throw new UserError(operator + ": " + Excerpt.of(e.fault().toString(), MAX_ERROR_LENGTH), e);
    } finally {
      Cleanup.delete(root.file().resolveSibling(""));
    }
  }
}
