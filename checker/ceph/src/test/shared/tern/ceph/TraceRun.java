package tern.ceph;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tern.ceph.trace.format.ExplainedTrace;
import tern.ceph.trace.format.TraceFormat;
import tern.ceph.trace.format.TraceModule;
import tern.engine.report.Paper;
import tern.support.JavaLauncher;
import tern.tla.tlc.TlcJar;

/// Runs TLC on the module of a trace, with the command in the module's header.
public final class TraceRun {
  private TraceRun() {}

  /// Writes the module and its configuration, and returns TLC's output.
  ///
  /// @param directory the directory for the two files
  /// @param spec the directory of the spec's modules
  public static String tlc(ExplainedTrace account, String name, Path directory, Path spec)
      throws IOException, InterruptedException {
    String module = TraceFormat.TLA.text(account, name, Paper.PLAIN);
    Files.writeString(directory.resolve(name + ".tla"), module);
    Files.writeString(
        directory.resolve(name + ".cfg"),
        TraceModule.configuration(Optional.ofNullable(account.config()).orElseThrow(), account));
    return tlc(directory.resolve(name + ".tla"), spec);
  }

  /// Returns TLC's output for an existing module whose configuration is in the same directory.
  public static String tlc(Path file, Path spec) throws IOException, InterruptedException {
    Path directory = file.toAbsolutePath().resolveSibling("");
    Process tlc =
        new ProcessBuilder(command(Files.readString(file), directory, spec))
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    String report = new String(tlc.getInputStream().readAllBytes(), UTF_8);
    tlc.waitFor();
    return report;
  }

  /// Returns the command from the module's header, with this machine's paths filled in.
  private static List<String> command(String module, Path directory, Path spec) {
    List<String> command = new ArrayList<>();
    String line =
        module.lines().filter(each -> each.strip().startsWith("java ")).findFirst().orElseThrow();
    for (String word : line.strip().split(" ", -1)) {
      command.add(
          switch (word) {
            case "java" -> JavaLauncher.PATH;
            case "tla2tools.jar" -> TlcJar.bundled().path().toString();
            case "-DTLA-Library=spec" -> "-DTLA-Library=" + spec.toAbsolutePath();
            default -> word;
          });
    }
    command.add(1, "-XX:+UseParallelGC");
    command.add(1, "-Djava.io.tmpdir=" + directory);
    return command;
  }
}
