package tern.tla.load;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tern.checker.tlc.TlcJar;
import tern.checker.tlc.TlcSpec;
import tern.tla.config.ConfigFile;
import tern.tla.support.Cleanup;

/// The files from which TLC reads a user's spec, with any [ValueModules]. [#close] deletes those
/// that are temporary.
public final class TlcInput implements AutoCloseable {
  private final ApartFromClasses apart;
  public final SpecLibrary library;

  /// The generated root module, in a temporary directory; null until it is needed.
  private @Nullable Path generated;

  public TlcInput(Path module, List<Path> library, TlcJar tlc) {
    this.apart = ApartFromClasses.of(module);
    this.library = SpecLibrary.of(module, library, tlc);
  }

  /// Returns the spec with this configuration. All calls must have the same constants.
  public synchronized TlcSpec spec(ConfigFile config) {
    var modules = new ValueModules(config);
    if (!modules.areNeeded()) {
      return new TlcSpec(apart.module(), modules.configText(), library.places());
    }
    if (generated == null) {
      generated = modules.write(Cleanup.temporaryDirectory(), apart.module());
    }
    var places = new ArrayList<>(library.places());
    places.addFirst(Objects.requireNonNull(apart.module().toAbsolutePath().getParent()));
    return new TlcSpec(generated, modules.configText(), places);
  }

  @Override
  public synchronized void close() {
    library.close();
    apart.close();
    if (generated != null) {
      Cleanup.delete(Objects.requireNonNull(generated.getParent()));
    }
  }
}
