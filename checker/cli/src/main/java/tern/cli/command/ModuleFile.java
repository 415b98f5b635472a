package tern.cli.command;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.regex.Pattern;
import tern.binding.Installation;
import tern.binding.TraceView;
import tern.support.FilesInUse;
import tern.support.OutputFile;
import tern.support.TextFiles;
import tern.support.UserError;
import tern.tla.config.Config;
import tern.tla.config.Config.Behaviours.Specification;
import tern.tla.tlc.ModuleNames;

/// The output files of `--format tla`: the trace as a module `NAME.tla`, and beside it the
/// `NAME.cfg` with which TLC checks that module.
record ModuleFile(Path module, String name) {
  private static final Pattern FILE = Pattern.compile("(\\w+)\\.tla");
  private static final Specification TRACE = new Specification("TraceSpec");

  /// Returns the output files for a trace whose TLA+ module is to be written to `file`. Throws a
  /// [UserError] if the file's name is not usable as a module name.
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
    if (ModuleNames.taken(Installation.spec()).contains(name) && !module.isTrace()) {
      throw new UserError(
          "cannot write %s: it would hide the module %s of the spec or of TLC; choose another name"
              .formatted(file, name));
    }
    return module;
  }

  private Path configuration() {
    return module.resolveSibling(name + ".cfg");
  }

  /// Checks that the `.tla` and `.cfg` files can be written, and registers them as outputs of the
  /// command. Call this before any slow work begins.
  void check() {
    OutputFile.check(module, ModuleFile::isTraceModule);
    OutputFile.check(configuration(), ModuleFile::isOfTrace);
  }

  void write(TraceView trace) {
    OutputFile.requireNotHandWritten(module, ModuleFile::isTraceModule);
    OutputFile.requireNotHandWritten(configuration(), ModuleFile::isOfTrace);
    FilesInUse.requireUnread(module);
    FilesInUse.requireUnread(configuration());
    var texts = new LinkedHashMap<Path, String>();
    var written = trace.module(name).orElseThrow();
    texts.put(module, written.text());
    texts.put(configuration(), written.configuration());
    OutputFile.write(texts);
  }

  /// Whether the `.tla` file exists and holds a trace that Tern generated. Tern may overwrite such
  /// a file even if it is in the directory of the TLA+ spec.
  private boolean isTrace() {
    return Files.isRegularFile(module) && isTraceModule(TextFiles.peek(module));
  }

  private static boolean isTraceModule(String text) {
    return text.contains("\nTraceSpec == TraceInit ");
  }

  /// Whether `text` is the content of a `.cfg` file that Tern generated for a trace. Such a file
  /// specifies `TraceSpec` and exactly one property, and nothing has been added to it by hand.
  static boolean isOfTrace(String text) {
    try {
      var plain = text.replace("Shape <- TernShape", "Shape = \"\""); // defined in the trace module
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
