package tern.checker.conform;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.tla.UserError;
import tern.tla.support.Cleanup;
import tern.tla.support.TextFiles;

/// A TLA+ module in a directory where TLC can read it safely.
///
/// TLC treats `Name.class` beside `Name.tla` as Java overrides of the module's operators. A
/// protocol's class is not such an override, so if the directory holds such a pair, all its modules
/// are copied to a temporary directory.
///
/// @param module the module, or its copy
/// @param copies the directory of the copies, which [#close] deletes; null if nothing was copied
public record ApartFromClasses(Path module, @Nullable Path copies) implements AutoCloseable {
  private static final String SUFFIX = ".tla";

  /// Prepares the TLA+ module at `path` for TLC, and copies the modules beside it if necessary.
  public static ApartFromClasses of(Path path) {
    var place = path.toAbsolutePath().getParent();
    if (place == null || !Files.isRegularFile(path)) {
      return new ApartFromClasses(path, null);
    }
    try (var files = Files.list(place)) {
      var modules = files.filter(file -> file.toString().endsWith(SUFFIX)).toList();
      return modules.stream().anyMatch(ApartFromClasses::hasClass)
          ? copy(path, modules)
          : new ApartFromClasses(path, null);
    } catch (IOException e) {
      throw new UserError("cannot copy the modules in " + place + ": " + TextFiles.reason(e), e);
    }
  }

  private static boolean hasClass(Path module) {
    var name = String.valueOf(module.getFileName());
    return Files.exists(
        module.resolveSibling(name.substring(0, name.length() - SUFFIX.length()) + ".class"));
  }

  private static ApartFromClasses copy(Path path, List<Path> modules) throws IOException {
    var copies = Cleanup.temporaryDirectory();
    for (var module : modules) {
      Files.copy(module, copies.resolve(module.getFileName()));
    }
    return new ApartFromClasses(copies.resolve(path.getFileName()), copies);
  }

  @Override
  public void close() {
    if (copies != null) {
      Cleanup.delete(copies);
    }
  }
}
