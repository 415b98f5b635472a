package tern.ceph.model.file;

import static java.util.stream.Collectors.joining;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import tern.ceph.codec.ModelCodec;
import tern.checker.value.Value;
import tern.support.Cleanup;
import tern.support.Excerpt;
import tern.support.UserError;
import tern.tla.config.ConfigFile.Assignment;
import tern.tla.config.ConfigToken;
import tern.tla.tlc.SpecService;
import tern.tla.tlc.TlcException;
import tern.tla.tlc.TlcJar;

/// The optional module `NAME.tla` next to a model file `NAME.cfg`. It defines the operators that
/// the model uses and the spec lacks, and is read only when needed.
final class CompanionModule {
  /// The maximum length of a quoted TLC error, which may contain whole values.
  private static final int MAX_ERROR_LENGTH = 250;

  /// The key under which an operator's value is cached: the names of the module and the operator,
  /// the texts of all modules that the operator may use, and TLC's configuration.
  private record CacheKey(String module, List<String> texts, String operator, String config) {}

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
  ///
  /// @param ownConstants the assignments to the module's own constants
  Value value(String operator, List<Assignment> ownConstants) {
    // TLC needs a value for Shape; any topology will do.
    var config = new StringBuilder("SPECIFICATION Spec\nCONSTANT Shape = \"one\"\n");
    for (var it : ownConstants) {
      var value = it.value().stream().map(ConfigToken::text).collect(joining());
      config.append("%s %s %s\n".formatted(it.name().text(), it.sign().text(), value));
    }
    var texts = modules().parsed().texts();
    return VALUES.computeIfAbsent(
        new CacheKey(SpecModules.name(file), texts, operator, config.toString()),
        key -> evaluate(operator, key.config()));
  }

  /// Returns the constants that an operator uses, with the values that they have in [#value].
  Map<String, Value> assumedBy(String operator, Map<String, Value> ownConstants) {
    var assumed = new LinkedHashMap<>(ModelCodec.DEFAULTS);
    assumed.putAll(ownConstants);
    assumed.put("Shape", Value.of("one"));
    assumed.keySet().retainAll(modules().parsed().usedBy(operator));
    return assumed;
  }

  private Value evaluate(String operator, String config) {
    RootModule root = RootModule.of(spec, file, "");
    try (SpecService service = SpecService.open(TlcJar.bundled(), root.with(config), 1)) {
      return service.constant(operator);
    } catch (TlcException e) {
      throw new UserError(operator + ": " + Excerpt.of(e.fault().toString(), MAX_ERROR_LENGTH), e);
    } finally {
      Cleanup.delete(root.file().resolveSibling(""));
    }
  }
}
