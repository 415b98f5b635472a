package tern.tla.load;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tern.support.Cleanup;
import tern.tla.config.ConfigFile;
import tern.tla.tlc.TlcJar;
import tern.tla.tlc.TlcSpec;

/// The files from which TLC reads a user's spec, with any [ValueModules]. [#close] deletes those
/// that are temporary.
public final class TlcInput implements AutoCloseable {
  private final ApartFromClasses apart;
  public final SpecLibrary library;

  /// The temporary directory of the generated modules; null until it is needed.
  private @Nullable Path directory;

  /// The root module with the values of the constants; null until it is needed.
  private @Nullable Path withValues;

  public TlcInput(Path module, List<Path> library, TlcJar tlc) {
    this.apart = ApartFromClasses.of(module);
    this.library = SpecLibrary.of(module, library, tlc);
  }

  /// Returns the spec with this configuration. All calls must have the same constants.
  public synchronized TlcSpec spec(ConfigFile config) {
    var modules = new ValueModules(config);
    if (withValues == null && modules.areNeeded()) {
      withValues = modules.write(directory(), apart.module());
    }
    var root = Objects.requireNonNullElse(withValues, apart.module());
    var properties = config.names(ConfigFile.PROPERTIES);
    if (properties.size() == 1 && ConstrainedLiveness.isProbe(properties.getFirst())) {
      root = ConstrainedLiveness.writeModule(directory(), root, properties.getFirst());
    }
    var places = new ArrayList<>(library.places());
    if (!root.equals(apart.module())) {
      places.addFirst(Objects.requireNonNull(apart.module().toAbsolutePath().getParent()));
    }
    return new TlcSpec(root, modules.configText(), places);
  }

  private Path directory() {
    if (directory == null) {
      directory = Cleanup.temporaryDirectory();
    }
    return directory;
  }

  @Override
  public synchronized void close() {
    library.close();
    apart.close();
    if (directory != null) {
      Cleanup.delete(directory);
    }
  }
}
