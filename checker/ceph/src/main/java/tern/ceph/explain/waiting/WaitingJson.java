package tern.ceph.explain.waiting;

import tern.ceph.explain.waiting.WaitingReport.Ending;
import tern.ceph.explain.waiting.WaitingReport.OfActivity;
import tern.ceph.explain.waiting.WaitingReport.OfRank;
import tern.ceph.explain.waiting.WaitingReport.OfWait;
import tern.ceph.explain.waiting.WaitingReport.Verdict;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Formats a [WaitingReport] as JSON.
public final class WaitingJson {
  private static final JsonMapper JSON = JsonMapper.builder().build();

  private WaitingJson() {}

  /// Returns the report as one JSON object that also names the model and the protocol.
  public static String of(String model, String protocol, WaitingReport report) {
    var object =
        JSON.createObjectNode()
            .put("model", model)
            .put("protocol", protocol)
            .put("step", report.step());
    var died = object.putArray("died");
    report
        .died()
        .forEach(death -> {
          var entry = died.addObject();
          if (death.who().isClient()) {
            entry.put("client", death.who().asClient().name());
          } else {
            entry.put("rank", death.who().asRank().number());
          }
          entry.put("assertion", death.assertion().toString());
        });
    var ranks = object.putArray("ranks");
    report.ranks().forEach(rank -> putRank(ranks.addObject(), rank));
    return object.toString();
  }

  private static void putRank(ObjectNode object, OfRank rank) {
    object.put("rank", rank.rank()).put("standing", rank.standing());
    var activities = object.putArray("tasks");
    rank.activities().forEach(activity -> putActivity(activities.addObject(), activity));
  }

  /// Writes the fields of an activity, and omits the fields that do not apply to its kind.
  private static void putActivity(ObjectNode object, OfActivity activity) {
    object.put("kind", activity.kind()).put("label", activity.label());
    if (!activity.dir().isEmpty()) {
      object.put("dir", activity.dir());
    }
    if (activity.peer() >= 0) {
      object.put("peer", activity.peer());
    }
    if (activity.attempt() != Activity.NO_ATTEMPT) {
      object.put("attempt", activity.attempt());
    }
    if (!activity.phase().isEmpty()) {
      object.put("phase", activity.phase());
    }
    object.put("since", activity.since().step());
    var waits = object.putArray("waits");
    activity.waits().forEach(wait -> putWait(waits.addObject(), wait));
  }

  private static void putWait(ObjectNode object, OfWait wait) {
    var ending = wait.ending();
    object
        .put("for", wait.what())
        .put("since", wait.since().step())
        .put("verdict", ending.verdict().json());
    var chain = object.putArray("chain");
    wait.chain().forEach(chain::add);
    if (ending.verdict() == Verdict.CAN_END) {
      putStep(object.putObject("by"), ending);
    } else {
      object.put("why", ending.text());
    }
    var others = object.putArray("others");
    wait.others().forEach(other -> putStep(others.addObject(), other));
  }

  private static void putStep(ObjectNode object, Ending ending) {
    object.put("kind", ending.kind()).put("event", ending.event()).put("text", ending.text());
  }
}
