package tern.checker.ceph.model;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.checker.tlc.ModuleNames;
import tern.checker.tlc.TlcSpec;
import tern.tla.UserError;
import tern.tla.support.Cleanup;
import tern.tla.support.TextFiles;

/// The root module that TLC checks for a model. Usually this is the spec's own root module. Some
/// models have a module beside their `.cfg` file, or constants that a configuration cannot express.
/// For those, a module is generated that extends the spec's root with these additions.
///
/// @param file the module's file
/// @param library the other directories in which TLC looks for extended modules
public record RootModule(Path file, List<Path> library) {
  private static final String NAME = "TernModel";

  /// Returns the root module of a model, generating it if necessary.
  ///
  /// @param spec the directory of the spec
  /// @param beside the module next to the model file, or null if the model does not use one
  /// @param definitions the definitions of constants; see [tern.tla.config.Config#definitions]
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

  /// Checks the name of the user's TLA+ module in the file `beside`. Throws a `UserError` if the
  /// name is invalid, or if the spec or TLC has a module of the same name. The name must be unique
  /// because TLC finds modules by name.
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

  /// Returns the input of a TLC run: this module with the given configuration.
  public TlcSpec with(String config) {
    return new TlcSpec(file, config, library);
  }
}
