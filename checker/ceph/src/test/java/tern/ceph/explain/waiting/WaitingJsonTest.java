package tern.ceph.explain.waiting;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import tern.ceph.codec.SmallModel;
import tern.ceph.findings.Findings;
import tern.ceph.findings.ReplayedFinding;
import tern.ceph.trace.describe.KernelMachine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Checks the fields of the report's JSON form.
final class WaitingJsonTest {
  private static final Findings FINDINGS = Findings.of(SmallModel.SPEC);

  private static JsonNode json(String name, int before) {
    var finding = FINDINGS.named(name);
    var model = ReplayedFinding.model(SmallModel.SPEC, finding);
    var witness = ReplayedFinding.read(SmallModel.SPEC.resolve("findings"), finding, model);
    var path = KernelMachine.path(witness.behaviour());
    var report = WaitingReport.of(model, path, path.length() - before);
    return JsonMapper.builder().build().readTree(WaitingJson.of("m", "seed", report));
  }

  @Test
  void aStuckWaitHasAReason() {
    var json = json("warned-stopped", 0);
    assertEquals("m", json.get("model").stringValue());
    assertEquals(18, json.get("step").intValue());
    var task = json.get("ranks").get(1).get("tasks").get(0);
    assertEquals("export", task.get("kind").stringValue());
    assertEquals("/a", task.get("dir").stringValue());
    assertEquals(0, task.get("peer").intValue());
    assertEquals(1, task.get("attempt").intValue());
    assertEquals("WARNING", task.get("phase").stringValue());
    assertEquals(17, task.get("since").intValue());
    var missing = task.get("waits").get(0);
    assertEquals("r2's MExportDirNotifyAck for the warning", missing.get("for").stringValue());
    assertEquals("nobody", missing.get("verdict").stringValue());
    assertEquals("stuck: the wait never ends", missing.get("why").stringValue());
    assertEquals(1, missing.get("chain").size());
    assertEquals(false, missing.has("by"));
  }

  @Test
  void aWaitThatCanEndNamesTheNextStep() {
    var missing =
        json("warned-stopped", 2).get("ranks").get(1).get("tasks").get(0).get("waits").get(0);
    assertEquals("somebody", missing.get("verdict").stringValue());
    assertEquals("message", missing.get("by").get("kind").stringValue());
    assertEquals("HandleExportPrepAck(r1, r0)", missing.get("by").get("event").stringValue());
  }

  @Test
  void fieldsThatDoNotApplyAreOmitted() {
    var json = json("stopped-in-recovery", 0);
    var task = json.get("ranks").get(0).get("tasks").get(0);
    assertEquals("recovery", task.get("kind").stringValue());
    assertEquals("RESOLVE", task.get("phase").stringValue());
    for (var absent : List.of("dir", "peer", "attempt")) {
      assertEquals(false, task.has(absent), absent);
    }
  }

  @Test
  void abortedRanksAndClientsAreListed() {
    var died = json("unknown-cancel", 0).get("died").get(0);
    assertEquals(1, died.get("rank").intValue());
    assertEquals("HandleExportCancelUnknown", died.get("assertion").stringValue());
    var client = json("cap-at-dead-rank", 0).get("died").get(0);
    assertEquals("c1", client.get("client").stringValue());
  }
}
