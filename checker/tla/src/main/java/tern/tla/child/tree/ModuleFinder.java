package tern.tla.child.tree;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import tern.support.TextFiles;
import tern.tla.wire.SpecLocation;
import util.SimpleFilenameToStream;

/// Finds a spec's modules for TLC: in the spec's directories, among the standard modules, and then
/// in the jars on the class path.
///
/// A proof library that is in none of these places gets a stand-in. A stand-in lacks the theorems
/// that proofs cite, so TLC is given a copy without proofs of each module that has some. A module
/// in UTF-16, which TLC cannot read, is copied too.
public final class ModuleFinder extends SimpleFilenameToStream {
  private static final String SUFFIX = ".tla";

  private final Map<String, File> modules = new HashMap<>();
  private final Set<String> standIns = new TreeSet<>();

  public ModuleFinder(SpecLocation location) {
    super(location.directories().toArray(String[]::new));
  }

  @Override
  public File resolve(String name, boolean isModule) {
    if (!isModule) {
      return super.resolve(name, /* isModule= */ false);
    }
    String module = name.endsWith(SUFFIX) ? name.substring(0, name.lastIndexOf('.')) : name;
    File file = modules.get(module);
    if (file == null) {
      try {
        file = find(module);
      } catch (IOException failure) {
        throw new UncheckedIOException(failure.getMessage(), failure);
      }
      modules.put(module, file);
    }
    return file;
  }

  /// Returns the proof libraries for which a stand-in has been used.
  Set<String> standIns() {
    return standIns;
  }

  private File find(String module) throws IOException {
    File file = super.resolve(module, /* isModule= */ true);
    Optional<String> text = Optional.empty();
    if (!file.exists()) {
      text = ProofLibraries.standIn(module, other -> resolve(other, /* isModule= */ true).exists());
      text.ifPresent(_ -> standIns.add(module));
    } else if (file.isFile() && file.canRead()) {
      byte[] bytes = Files.readAllBytes(file.toPath());
      String decoded = TextFiles.decode(bytes);
      boolean isUtf8 = TextFiles.charset(bytes).equals(UTF_8);
      text = Proofs.without(decoded).or(() -> isUtf8 ? Optional.empty() : Optional.of(decoded));
    }
    if (text.isEmpty()) {
      return file;
    }
    // TLC searches the working directory first, so a later job would find a copy that lay there.
    Path directory = Files.createDirectories(TlcErrors.directory().resolve("modules"));
    return Files.writeString(directory.resolve(file.getName()), text.get()).toFile();
  }
}
