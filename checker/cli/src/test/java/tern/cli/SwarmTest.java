package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.ceph.fuzz.RandomModel;
import tern.cli.command.ModelOptions;
import tern.kernel.cluster.Budget;
import tools.jackson.databind.json.JsonMapper;

final class SwarmTest {
  @TempDir private Path directory = Path.of("");

  @Test
  void randomModelsAreValidAndVaried() {
    var models =
        LongStream.range(0, 200)
            .mapToObj(seed ->
                ModelOptions.with(RandomModel.BASE, RandomModel.wide(seed).constants()).model())
            .toList();
    for (var kind : Budget.Kind.values()) {
      assertTrue(models.stream().anyMatch(it -> it.bounds().left(kind) > 0), kind.toString());
    }
    assertTrue(models.stream().anyMatch(it -> it.bounds().failures() >= 3));
    assertEquals(3, models.stream().map(it -> it.shape().ranks()).distinct().count());
  }

  @Test
  @Tag("exhaustive")
  void aSeedRepeatsItsResultAndTheTraceReplaysWithoutIt() {
    var command = "fuzz --swarm --events 5000 --random-seed 1 --until first --json --output TMP";
    var out = MainTest.tern(1, command, directory).out();
    assertEquals(out, MainTest.tern(1, command, directory).out());
    var violation = JsonMapper.shared().readTree(out).requiredAt("/violations/0");
    var explained = MainTest.tern("explain", violation.required("file").asString());
    assertEquals(0, explained.status(), explained.err());
    assertTrue(explained.out().contains(violation.required("property").asString()));
  }

  @Test
  @Tag("exhaustive")
  void bothHalvesWorkWithinTheLimitAndTheResultSaysHowOftenInvariantsAreChecked() {
    var command = "fuzz --swarm --protocol sound --events 4000 --random-seed 1 --threads 2";
    var result =
        JsonMapper.shared().readTree(MainTest.tern(0, command + " --json", directory).out());
    assertEquals(4000, result.required("events").asInt());
    assertEquals(3000, result.requiredAt("/wide/events").asInt());
    assertTrue(result.requiredAt("/wide/models").asInt() > 1);
    var text = MainTest.tern(0, command, directory).out().replace('\n', ' ');
    assertTrue(text.contains("every 32 steps and at rest"), text);
  }

  @Test
  void aModelOrACorpusIsRefused() {
    assertEquals(
        "tern: --swarm draws its own models; remove cancel\n",
        MainTest.tern(2, "fuzz --swarm cancel", directory).err());
    assertTrue(MainTest.tern(2, "fuzz --swarm --corpus TMP", directory).err().contains("--corpus"));
  }
}
