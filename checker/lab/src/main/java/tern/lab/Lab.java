package tern.lab;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import tern.lab.cluster.ClusterSetup;
import tern.lab.cluster.Sandbox;
import tern.lab.host.Programs;
import tern.lab.plans.Plan;
import tern.support.Cleanup;
import tern.support.JavaLauncher;
import tern.support.TextFiles;
import tern.support.UserError;
import tools.jackson.databind.json.JsonMapper;

/// Runs plans on the Ceph in a root file system. Each run has its own [Driver] and cluster, so
/// several threads may run plans at once.
public final class Lab {
  /// The driver mostly waits, so it gets a JVM that starts quickly and leaves no files.
  private static final List<String> JVM_OPTIONS =
      List.of(
          "-Xmx256m",
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-XX:-UsePerfData",
          "-XX:-UseContainerSupport",
          "-Djava.net.preferIPv4Stack=true",
          "-Dstdout.encoding=UTF-8");

  private final ClusterSetup setup;
  private final List<String> launcher;

  /// Checks that this machine can run a cluster, or throws a [UserError].
  public Lab(ClusterSetup setup, Programs programs) {
    this.setup = setup;
    this.launcher = Sandbox.launcher(programs);
    if (setup.root().find("nft").isEmpty()) {
      programs.require("nft", "install the package nftables");
    }
  }

  /// Runs a plan or its control on a new cluster.
  ///
  /// @param output the directory for the logs and crash reports; empty to discard them
  /// @param steps receives each step as it happens
  public PlanResult run(
      Plan plan, boolean isControl, Optional<Path> output, Consumer<String> steps) {
    var command = new ArrayList<>(launcher);
    command.add(JavaLauncher.PATH);
    command.addAll(JVM_OPTIONS);
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), Driver.class.getName()));
    var job = new Driver.Job(setup, plan.finding(), isControl, output.orElse(null));
    command.add(JsonMapper.shared().writeValueAsString(job));
    try {
      var driver = Cleanup.start(new ProcessBuilder(command).redirectErrorStream(true));
      try (var _ = driver.getOutputStream();
          var lines = driver.inputReader(UTF_8)) {
        return DriverOutput.read(lines.lines(), steps);
      }
    } catch (IOException e) {
      throw new UserError("cannot start the cluster: " + TextFiles.reason(e), e);
    }
  }
}
