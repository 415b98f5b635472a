package tern.ceph.spec;

import java.util.stream.Stream;
import org.junit.jupiter.params.provider.Arguments;
import tern.ceph.verify.liveness.FairSource;

/// The liveness test cases that are checked both by TLC, on the module `Liveness`, and by Tern, on
/// the kernel's graph. The two must agree.
public final class FairModels {
  private FairModels() {}

  /// Returns models in which every migration, recovery and stop ends under `sound`.
  public static Stream<String> allEnd() {
    return Stream.of("handover", "bystander", "stopping-exporter", "waits", "exporter-recovers");
  }

  /// Returns triples of a model, a source of fair steps, and a property that fails under `sound` if
  /// that source is not fair.
  public static Stream<Arguments> oneUnfairSource() {
    return Stream.of(
        Arguments.of("handover", FairSource.CHANNELS, "ExportEndsProp"),
        Arguments.of("handover", FairSource.CHANNELS, "ImportEndsProp"),
        Arguments.of("handover", FairSource.QUEUES, "ExportEndsProp"),
        Arguments.of("handover", FairSource.QUEUES, "ImportEndsProp"),
        Arguments.of("handover", FairSource.JOURNALS, "ExportEndsProp"),
        Arguments.of("handover", FairSource.JOURNALS, "ImportEndsProp"),
        Arguments.of("handover", FairSource.FLUSHES, "ExportEndsProp"),
        Arguments.of("handover", FairSource.FLUSHES, "ImportEndsProp"),
        Arguments.of("handover", FairSource.REQUESTS, "ExportEndsProp"),
        Arguments.of("stopping-exporter", FairSource.MAPS, "ExportEndsProp"),
        Arguments.of("drain", FairSource.SHUTDOWNS, "StopEndsProp"),
        Arguments.of("waits", FairSource.MONITOR, "ExportEndsProp"));
  }

  /// Returns triples of a model, a property, and whether the property holds under `seed`. In
  /// `drain` an import is left behind, and in `late` a rank aborts.
  public static Stream<Arguments> seeds() {
    return Stream.of(
        Arguments.of("drain", "ExportEndsProp", true),
        Arguments.of("drain", "ImportEndsProp", false),
        Arguments.of("late", "ExportEndsProp", true),
        Arguments.of("late", "ImportEndsProp", false));
  }

  /// Returns the name of the specification in `Liveness` that omits the fairness of one kind of
  /// source.
  static String specWithout(FairSource kind) {
    var name = kind.toString();
    return "Without" + Character.toUpperCase(name.charAt(0)) + name.substring(1);
  }
}
