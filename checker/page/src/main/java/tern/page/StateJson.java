package tern.page;

import java.util.ArrayList;
import java.util.List;
import tern.ceph.explain.waiting.WaitingReport;
import tern.ceph.trace.describe.InFlight;
import tern.ceph.trace.describe.RankView;

/// Converts the descriptions of one state to the JSON that the page's scripts read.
final class StateJson {
  private StateJson() {}

  static JsonObject rank(RankView rank) {
    return new JsonObject()
        .with("name", rank.rank().toString())
        .with("state", rank.state())
        .with("instance", rank.incarnation())
        .with("epoch", rank.epoch())
        .with("died", rank.failedAssertion())
        .with("dirs", rank.dirs().stream().map(StateJson::dir).toList())
        .with("exports", rank.exports().stream().map(StateJson::migration).toList())
        .with("imports", rank.imports().stream().map(StateJson::migration).toList())
        .with("journal", rank.journal())
        .with("waiting", rank.waiting())
        .with("durable", rank.durable());
  }

  private static JsonObject dir(RankView.OfDir dir) {
    return dir.cached()
        .map(it ->
            new JsonObject()
                .with("dir", dir.dir())
                .with("holds", true)
                .with("auth", it.auth())
                .with("own", it.subtreeRoot())
                .with("owner", it.owner())
                .with("freeze", it.freeze().isEmpty() ? null : it.freeze())
                .with("pins", it.pins())
                .with("request", it.request())
                .with("copies", it.replicas())
                .with("caps", it.caps()))
        .orElseGet(() -> new JsonObject().with("dir", dir.dir()).with("holds", false));
  }

  private static JsonObject migration(RankView.Migration migration) {
    return new JsonObject()
        .with("dir", migration.dir())
        .with("peer", migration.peer().toString())
        .with("phase", migration.phase());
  }

  /// Returns the messages in flight. The `id` of each is its index in the list.
  static List<JsonObject> messages(List<InFlight> inFlight) {
    var messages = new ArrayList<JsonObject>();
    for (var message : inFlight) {
      messages.add(
          new JsonObject()
              .with("id", messages.size())
              .with("from", message.from().toString())
              .with("to", message.to().toString())
              .with("name", message.name())
              .with("says", message.says())
              .with("about", message.about())
              .with("sentIn", message.sentIn()));
    }
    return messages;
  }

  /// Returns every wait of every rank.
  static List<JsonObject> waits(WaitingReport report) {
    var waits = new ArrayList<JsonObject>();
    for (var rank : report.ranks()) {
      for (var activity : rank.activities()) {
        for (var wait : activity.waits()) {
          var ending = wait.ending();
          waits.add(
              new JsonObject()
                  .with("who", "r" + rank.rank())
                  .with("task", activity.label())
                  .with("what", wait.what())
                  .with("ending", ending.text())
                  .with("ends", ending.verdict() == WaitingReport.Verdict.CAN_END)
                  .with("undecided", ending.verdict() == WaitingReport.Verdict.UNDECIDED)
                  .with("circle", ending.cycle()));
        }
      }
    }
    return waits;
  }
}
