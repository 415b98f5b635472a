package tern.checker.model;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.checker.tlc.ModuleNames;
import tern.checker.tlc.TlcSpec;
import tern.tla.Cleanup;
import tern.tla.TextFiles;
import tern.tla.UserError;

/// The module that TLC begins with for a model: the spec's own root, or one that extends it by the
/// module beside the model and by what no configuration can hold.
///
/// @param file the module
/// @param library where the modules are that it extends and that are not beside it
public record RootModule(Path file, List<Path> library) {
  private static final String NAME = "TernModel";

  public RootModule {
    library = List.copyOf(library);
  }

  /// The root module of a model.
  ///
  /// @param spec the directory of the spec
  /// @param beside the module beside the model, null if the model does without
  /// @param definitions of constants, see [tern.tla.config.Config#definitions]
  public static RootModule of(Path spec, @Nullable Path beside, String definitions) {
    if (beside == null && definitions.isEmpty()) {
      return new RootModule(spec.resolve(SpecModules.ROOT + ".tla"), List.of());
    }
    if (beside != null) {
      requireName(spec, beside);
    }
    Path file = Cleanup.temporaryDirectory().resolve(NAME + ".tla");
    String extended = SpecModules.ROOT + (beside == null ? "" : ", " + SpecModules.name(beside));
    String text =
        "---- MODULE %s ----\nEXTENDS %s\n%s====\n".formatted(NAME, extended, definitions);
    try {
      Files.writeString(file, text);
    } catch (IOException e) {
      throw new UserError("cannot write " + file + ": " + TextFiles.reason(e), e);
    }
    return new RootModule(
        file, beside == null ? List.of(spec) : List.of(spec, beside.resolveSibling("")));
  }

  /// TLC finds a module by its name, which must be one, and that of no other.
  private static void requireName(Path spec, Path beside) {
    String name = SpecModules.name(beside);
    if (!ModuleNames.isName(name)) {
      throw new UserError(
          beside + " is not a valid name for a TLA+ module: use letters, digits and _");
    }
    if (ModuleNames.taken(spec).contains(name)) {
      throw new UserError(
          "%s has the same name as a module of the spec or of TLC; choose another name"
              .formatted(beside));
    }
  }

  /// The model with a configuration.
  public TlcSpec with(String config) {
    return new TlcSpec(file, config, library);
  }
}
