package tern.ceph.model.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tern.support.Cleanup;
import tern.support.TextFiles;
import tern.support.UserError;
import tern.tla.syntax.ParsedSpec;
import tern.tla.tlc.ModuleNames;
import tern.tla.tlc.TlcSpec;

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
    return new RootModule(file, beside == null ? List.of(spec) : library(file, spec, beside));
  }

  /// Returns the directories in which TLC looks for modules. That of the user's module `beside`
  /// comes first only if it has an imported module that replaces one of the spec.
  private static List<Path> library(Path root, Path spec, Path beside) {
    var directory = beside.resolveSibling("");
    var ownFirst = List.of(directory, spec);
    boolean sharesName =
        ModuleNames.taken(spec).stream()
            .anyMatch(it -> Files.exists(directory.resolve(it + ".tla")));
    var copies = sharesName ? new ParsedSpec(root, ownFirst).editedCopies() : List.<Path>of();
    if (copies.isEmpty()
        || copies.stream().map(SpecModules::name).allMatch(loaded(spec)::contains)) {
      return List.of(spec, directory);
    }
    refuseEditedCopies(spec, copies);
    return ownFirst;
  }

  /// Returns the names of the modules that every model loads. The set ignores case, as some file
  /// systems do.
  static Set<String> loaded(Path spec) {
    var names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    names.add(SpecModules.ROOT);
    names.addAll(SpecModules.in(spec).parsed().importedModules());
    return names;
  }

  /// Throws a [UserError] if one of these edited copies has the name of a module that every model
  /// loads. Any other copy replaces the spec's module.
  static void refuseEditedCopies(Path spec, List<Path> copies) {
    for (var copy : copies) {
      if (loaded(spec).contains(SpecModules.name(copy))) {
        throw new UserError(
            copy
                + " differs from the spec's module of that name, which Tern would check instead; remove or rename it");
      }
    }
  }

  /// Checks the name of the user's TLA+ module in the file `beside`. Throws a `UserError` if the
  /// name is invalid, or is that of a standard module or of a module that every model loads.
  private static void requireName(Path spec, Path beside) {
    String name = SpecModules.name(beside);
    if (!ModuleNames.isName(name)) {
      throw new UserError(
          beside + " is not a valid name for a TLA+ module: use letters, digits and _");
    }
    if (ModuleNames.standard().contains(name)
        || (ModuleNames.taken(spec).contains(name) && loaded(spec).contains(name))) {
      throw new UserError(
          "%s has the same name as a module of the spec or of TLC; choose another name"
              .formatted(beside));
    }
  }

  /// Puts a stand-in for the spec's root beside this generated module, so that TLC reads less. It
  /// extends only the modules that declare a name which the user's modules, this module or `config`
  /// mention.
  ///
  /// @return the stand-in, which the caller may delete to get the whole spec again
  public Path narrow(Path spec, @Nullable Path beside, String config) {
    Path standIn = file.resolveSibling(SpecModules.ROOT + ".tla");
    try {
      var whole = SpecModules.in(spec).parsed();
      var texts = new ArrayList<>(List.of(config, Files.readString(file)));
      if (beside != null) {
        texts.addAll(SpecModules.of(beside, List.of(spec)).parsed().texts());
        texts.removeAll(whole.texts());
      }
      var needed = new TreeSet<String>();
      whole.modulesNamedIn(texts.stream()).forEach(it -> needed.add(SpecModules.name(it)));
      if (!needed.contains(SpecModules.ROOT)) {
        Files.writeString(
            standIn,
            "---- MODULE %s ----\nEXTENDS %s\n====\n"
                .formatted(SpecModules.ROOT, String.join(", ", needed)));
      }
      return standIn;
    } catch (IOException e) {
      throw new UserError("cannot write " + standIn + ": " + TextFiles.reason(e), e);
    }
  }

  /// Returns the input of a TLC run: this module with the given configuration.
  public TlcSpec with(String config) {
    return new TlcSpec(file, config, library);
  }
}
