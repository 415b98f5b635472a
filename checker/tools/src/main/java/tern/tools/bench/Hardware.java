package tern.tools.bench;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import tern.engine.text.Text;

/// The machine on which a benchmark ran.
///
/// @param cores the number of processors that the JVM may use
/// @param processor the processor's model name, or "unknown"
/// @param memory the total memory, in bytes
/// @param java the JDK version
/// @param system the name and architecture of the operating system
/// @param latency the time of one memory read, in nanoseconds; see [Latency]
/// @param load the one-minute load average at the start of the benchmark
record Hardware(
    int cores,
    String processor,
    long memory,
    String java,
    String system,
    double latency,
    double load) {
  static Hardware here() {
    var bean = ManagementFactory.getOperatingSystemMXBean();
    double load = bean.getSystemLoadAverage();
    long memory =
        bean instanceof com.sun.management.OperatingSystemMXBean more
            ? more.getTotalMemorySize()
            : 0;
    return new Hardware(
        Runtime.getRuntime().availableProcessors(),
        nameOfProcessor(),
        memory,
        Runtime.version().toString(),
        bean.getName() + " " + bean.getArch(),
        Latency.measure(),
        load);
  }

  private static String nameOfProcessor() {
    try (var lines = Files.lines(Path.of("/proc/cpuinfo"))) {
      return lines
          .filter(line -> line.startsWith("model name"))
          .map(line -> line.substring(line.indexOf(':') + 1).strip())
          .findFirst()
          .orElse("unknown");
    } catch (IOException _) {
      return "unknown";
    }
  }

  @Override
  public String toString() {
    return Text.format(
        "%d cores (%s), %.0f GB RAM, %.0f ns memory latency, Java %s, %s, initial load %.1f",
        cores, processor, memory / 1e9, latency, java, system, load);
  }
}
