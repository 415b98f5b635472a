package tern.page.build;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.teavm.backend.javascript.JSModuleType;
import org.teavm.tooling.ConsoleTeaVMToolLog;
import org.teavm.tooling.TeaVMProblemRenderer;
import org.teavm.tooling.TeaVMTool;
import org.teavm.tooling.TeaVMToolException;
import org.teavm.vm.TeaVMOptimizationLevel;
import tern.page.Main;

/// Compiles [tern.page.Main], and all that it calls, to JavaScript.
final class KernelScript {
  private static final String FILE = "kernel.js";

  private KernelScript() {}

  /// A script that defines `ternKernel`; the compiler works in `directory`.
  static String compile(Path directory) throws IOException, TeaVMToolException {
    var tool = new TeaVMTool();
    tool.setMainClass(Main.class.getName());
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
      throw new TeaVMToolException("the kernel or its words use what a browser does not have");
    }
    // The compiler ends a line after each declaration, which only makes the page larger.
    var script = Files.readString(directory.resolve(FILE)).replaceAll("([;,{])\n", "$1");
    return "var ternKernel=(function(){var exports={};%s%nreturn exports;})();%n".formatted(script);
  }
}
