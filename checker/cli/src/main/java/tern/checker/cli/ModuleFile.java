package tern.checker.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.regex.Pattern;
import tern.checker.tlc.ModuleNames;
import tern.harness.Paper;
import tern.tla.FilesInUse;
import tern.tla.OutputFile;
import tern.tla.TextFiles;
import tern.tla.UserError;
import tern.tla.config.Config;
import tern.tla.config.Config.Behaviours.Specification;
import tern.words.format.Account;
import tern.words.format.TraceFormat;
import tern.words.format.TraceModule;

/// A trace as a TLA+ module in the making: `NAME.tla`, and beside it the `NAME.cfg` that TLC is to
/// check it with.
record ModuleFile(Path module, String name) {
  private static final Pattern FILE = Pattern.compile("(\\w+)\\.tla");
  private static final Specification TRACE = new Specification("TraceSpec");

  /// The module that a file is to hold; a [UserError] says why it cannot have that name.
  static ModuleFile of(Path file) {
    var matcher = FILE.matcher(OutputFile.name(file));
    if (!matcher.matches()) {
      throw new UserError(
          file
              + " is not a valid name for a TLA+ module; use letters, digits and _, followed by .tla");
    }
    var name = matcher.group(1);
    if (!ModuleNames.isName(name)) {
      throw new UserError(
          "%s is not a valid name for a TLA+ module: %s is not a TLA+ identifier; choose another name"
              .formatted(file, name));
    }
    var module = new ModuleFile(file, name);
    if (ModuleNames.taken(ModelOptions.spec()).contains(name) && !module.isTrace()) {
      throw new UserError(
          "cannot write %s: it would hide the module %s of the spec or of TLC; choose another name"
              .formatted(file, name));
    }
    return module;
  }

  private Path configuration() {
    return module.resolveSibling(name + ".cfg");
  }

  /// Takes both files for the option, before anything takes long.
  void check() {
    OutputFile.check(module);
    OutputFile.check(configuration());
    requireReplaceable();
  }

  void write(Account account) {
    requireReplaceable();
    FilesInUse.requireUnread(module);
    FilesInUse.requireUnread(configuration());
    var texts = new LinkedHashMap<Path, String>();
    texts.put(module, TraceFormat.TLA.text(account, name, Paper.PLAIN));
    texts.put(
        configuration(),
        TraceModule.configuration(Objects.requireNonNull(account.config()), account));
    OutputFile.write(texts);
  }

  /// Nobody has named the configuration: it may only replace one that was written for a trace.
  private void requireReplaceable() {
    var file = configuration();
    if (Files.exists(file) && !isOfTrace(TextFiles.peek(file))) {
      throw new UserError(
          "cannot write %s: this would overwrite %s, which Tern did not generate; choose another name"
              .formatted(module, file));
    }
  }

  /// Whether the file holds a trace already: one among the modules of the spec may be written anew.
  private boolean isTrace() {
    return Files.isRegularFile(module)
        && TextFiles.peek(module).contains("\nTraceSpec == TraceInit ");
  }

  /// Whether a text is a configuration as Tern writes it for a trace: a model over the behaviours
  /// of the trace, with one property, and nothing added by hand.
  static boolean isOfTrace(String text) {
    try {
      var plain = text.replace("Shape <- TernShape", "Shape = \"\""); // one that the module has
      var config = Config.parse("", plain);
      return config.behaviours().equals(TRACE)
          && config.constants().containsKey("Shape")
          && config.invariants().size() + config.properties().size() == 1
          && config.text().equals(plain);
    } catch (UserError _) {
      return false;
    }
  }
}
