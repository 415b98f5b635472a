package tern.tla.load;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.support.Cleanup;
import tern.support.TextFiles;
import tern.support.UserError;
import tern.tla.ClassFileText;

/// A TLA+ module in a directory where TLC can read it safely.
///
/// TLC treats `Name.class` beside `Name.tla` as Java overrides of the module's operators. A
/// protocol's class is not such an override, so if the directory holds one, its modules and its
/// other classes are copied to a temporary directory. A real override uses TLC's values. They are
/// also copied if the module's suffix has capitals, since TLC finds only `Name.tla`.
///
/// @param module the module, or its copy
/// @param copies the directory of the copies, which [#close] deletes; null if nothing was copied
public record ApartFromClasses(Path module, @Nullable Path copies) implements AutoCloseable {
  /// Prepares the TLA+ module at `path` for TLC, and copies the modules beside it if necessary.
  public static ApartFromClasses of(Path path) {
    var place = path.toAbsolutePath().getParent();
    if (place == null || !Files.isRegularFile(path)) {
      return new ApartFromClasses(path, null);
    }
    try (var files = Files.list(place)) {
      var used = files.filter(file -> file.toString().matches("(?s).*\\.(tla|class)")).toList();
      var kept = new ArrayList<Path>();
      for (var file : used) {
        if (Files.isRegularFile(file) && !isMistakenForOverride(file)) {
          kept.add(file);
        }
      }
      return kept.equals(used) && path.endsWith(nameForTlc(path))
          ? new ApartFromClasses(path, null)
          : copy(path, kept);
    } catch (IOException e) {
      throw new UserError("cannot copy the modules in " + place + ": " + TextFiles.reason(e), e);
    }
  }

  /// Whether a module in a directory has Java overrides beside it.
  public static boolean hasOverride(Path directory) {
    try (var files = Files.newDirectoryStream(directory, "*.class")) {
      for (var file : files) {
        if (ClassFileText.of(Files.readAllBytes(file)).usesTlcValues()) {
          return true;
        }
      }
      return false;
    } catch (IOException e) {
      throw new UserError(
          "cannot read the modules in " + directory + ": " + TextFiles.reason(e), e);
    }
  }

  private static boolean isMistakenForOverride(Path file) throws IOException {
    var name = String.valueOf(file.getFileName());
    return name.endsWith(".class")
        && Files.exists(file.resolveSibling(name.replaceFirst("class$", "tla")))
        && !ClassFileText.of(Files.readAllBytes(file)).usesTlcValues();
  }

  private static ApartFromClasses copy(Path path, List<Path> files) throws IOException {
    var copies = Cleanup.temporaryDirectory();
    for (var file : files) {
      Files.copy(file, copies.resolve(file.getFileName()));
    }
    var module =
        Files.copy(path, copies.resolve(nameForTlc(path)), StandardCopyOption.REPLACE_EXISTING);
    return new ApartFromClasses(module, copies);
  }

  private static String nameForTlc(Path module) {
    return String.valueOf(module.getFileName()).replaceFirst("(?i)\\.tla$", ".tla");
  }

  @Override
  public void close() {
    if (copies != null) {
      Cleanup.delete(copies);
    }
  }
}
