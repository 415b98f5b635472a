package tern.page.build;

import com.google.javascript.jscomp.CompilationLevel;
import com.google.javascript.jscomp.Compiler;
import com.google.javascript.jscomp.CompilerOptions;
import com.google.javascript.jscomp.SourceFile;
import com.google.javascript.jscomp.WarningLevel;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.teavm.backend.javascript.JSModuleType;
import org.teavm.tooling.ConsoleTeaVMToolLog;
import org.teavm.tooling.TeaVMProblemRenderer;
import org.teavm.tooling.TeaVMTool;
import org.teavm.tooling.TeaVMToolException;
import org.teavm.vm.TeaVMOptimizationLevel;
import tern.page.PageApi;

/// Compiles [tern.page.PageApi], and all that it calls, to JavaScript.
final class KernelScript {
  private static final String FILE = "kernel.js";

  private KernelScript() {}

  /// Returns a script that defines the global `ternKernel`, minified if the system property
  /// `tern.page.minify` is true. The compiler writes its output to `directory`.
  static String compile(Path directory) throws IOException, TeaVMToolException {
    var tool = new TeaVMTool();
    tool.setMainClass(PageApi.class.getName());
    tool.setClassPath(
        Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .map(File::new)
            .toList());
    tool.setTargetDirectory(directory.toFile());
    tool.setTargetFileName(FILE);
    tool.setJsModuleType(JSModuleType.COMMON_JS);
    tool.setOptimizationLevel(TeaVMOptimizationLevel.ADVANCED);
    tool.setObfuscated(true);
    tool.generate();
    var problems = tool.getProblemProvider();
    if (!problems.getSevereProblems().isEmpty()) {
      TeaVMProblemRenderer.describeProblems(
          tool.getDependencyInfo().getCallGraph(), problems, new ConsoleTeaVMToolLog(false));
      throw new TeaVMToolException(
          "the page's Java code uses classes or methods that TeaVM does not support");
    }
    var script =
        "var ternKernel=(function(){var exports={};%s%nreturn exports;})();%n"
            .formatted(Files.readString(directory.resolve(FILE)));
    return Boolean.getBoolean("tern.page.minify") ? minify(script) : script;
  }

  /// Minifies a script without renaming any property, so that its callers keep working.
  private static String minify(String script) throws TeaVMToolException {
    var options = new CompilerOptions();
    CompilationLevel.SIMPLE_OPTIMIZATIONS.setOptionsForCompilationLevel(options);
    WarningLevel.QUIET.setOptionsForWarningLevel(options);
    options.setLanguage(CompilerOptions.LanguageMode.ECMASCRIPT_2020);
    options.setEmitUseStrict(false);
    options.setOutputCharset(StandardCharsets.UTF_8);
    var compiler = new Compiler();
    var result = compiler.compile(List.of(), List.of(SourceFile.fromCode(FILE, script)), options);
    if (!result.success) {
      throw new TeaVMToolException("the compiled kernel cannot be minified: " + result.errors);
    }
    return compiler.toSource();
  }
}
