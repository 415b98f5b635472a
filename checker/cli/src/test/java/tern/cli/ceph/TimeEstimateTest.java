package tern.cli.ceph;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.ceph.codec.SmallModel;
import tern.ceph.verify.check.CaseList;

final class TimeEstimateTest {
  private static final Path SPEC = SmallModel.SPEC;

  /// `seconds.json` holds each model's total time for both protocols.
  @Test
  void theCasesShareTheMeasuredTimeAmongTheCores(@TempDir Path spec) throws Exception {
    var models = Files.createDirectories(spec.resolve("models"));
    Files.copy(SPEC.resolve("models/manifest.json"), models.resolve("manifest.json"));
    var measured = Files.readString(SPEC.resolve("models/seconds.json"));
    Files.writeString(
        models.resolve("seconds.json"),
        measured
            .replaceFirst("(\"cancel\": *)\\d+", "$1" + 1200)
            .replaceFirst("(\"handover\": *)\\d+", "$1" + 2400));
    var cases =
        CaseList.of(
            SPEC,
            new CaseList.Wanted(
                List.of("cancel", "handover"), false, false, null, List.of(), List.of()));
    assertEquals(
        Optional.of("Checking 4 cases, 3 at a time; estimated time: 20 min"),
        TimeEstimate.of(spec, cases, 3));
    assertEquals(
        Optional.of("Checking 1 case, 1 at a time; estimated time: 10 min"),
        TimeEstimate.of(spec, cases.subList(0, 1), 1));
  }

  @Test
  void thereIsNoForecastWithoutMeasurements(@TempDir Path spec) throws Exception {
    Files.createDirectories(spec.resolve("models"));
    assertEquals(Optional.empty(), TimeEstimate.of(spec, List.of(), 1));
  }
}
