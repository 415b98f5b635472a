package tern.ceph.model.claims;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import tern.ceph.trace.describe.SpentBudget;
import tern.engine.text.Text;
import tern.harness.Fault;
import tern.kernel.Repair;
import tern.kernel.cluster.Budget.Kind;
import tern.kernel.cluster.Model;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// The limits of a model, to which every verdict on it is confined.
///
/// @param network the kinds of network fault that a fuzzer adds to the model
/// @param networkFaults the number of those faults that a trace may have
public record Bounds(Model model, List<Fault> network, int networkFaults) {
  /// The budget with which a generated cluster allows any number of actions.
  private static final int UNLIMITED = Integer.MAX_VALUE;

  /// The events by which ordinary requests delay a migration.
  private static final Set<Kind> ROUTINE = Set.of(Kind.PINS, Kind.LOCKS, Kind.WAITERS);

  /// Creates the bounds of a model with a reliable network.
  public Bounds(Model model) {
    this(model, List.of(), /* networkFaults= */ 0);
  }

  int ranks() {
    return model.shape().ranks();
  }

  boolean allowCrash() {
    return budget(Kind.FAILURES) > 0 || !crashesWithoutBudget().isEmpty();
  }

  /// Returns the bounds that allow more, given those of one model under two protocols.
  Bounds wider(Bounds other) {
    return other.crashesWithoutBudget().size() > crashesWithoutBudget().size() ? other : this;
  }

  /// Returns the ways in which a rank can crash without spending `MaxFailures`, in words.
  public List<String> crashesWithoutBudget() {
    var ways = new ArrayList<String>();
    if (!model.kills().isEmpty()) {
      ways.add("crashes at " + Text.count(model.kills().size(), "kill point"));
    }
    boolean respawns =
        model.repairs().contains(Repair.RespawnReadonly)
            || model.repairs().contains(Repair.RespawnReadonlyImporter);
    if (respawns && budget(Kind.ERRORS) > 0 && budget(Kind.STOPS) > 0) {
      ways.add("the crash of a read-only rank that hinders a stop");
    }
    return ways;
  }

  /// Returns the disturbances that the model's settings allow without a budget, in words.
  public List<String> disturbances() {
    var settings = model.shape().settings();
    var all = new ArrayList<String>();
    if (settings.renames()) {
      all.add("renames");
    }
    if (settings.laggy()) {
      all.add("laggy ranks");
    }
    if (!settings.unanswered().isEmpty()) {
      all.add("clients that keep a revoked cap");
    }
    return all;
  }

  private int budget(Kind kind) {
    return model.bounds().left(kind);
  }

  /// Returns a phrase such as `2 ranks, 2 directories, no client, no crash; at most 1 stop`.
  String words() {
    int clients = model.shape().clients().size();
    var parts = new ArrayList<String>();
    parts.add(
        Text.format(
            "%s, %,d directories, %s%s",
            Text.count(ranks(), "rank"),
            model.shape().parent().size(),
            clients == 0 ? "no client" : Text.count(clients, "client"),
            allowCrash() ? "" : ", no crash"));
    var unlimited = new ArrayList<>(disturbances());
    var limited = new ArrayList<String>();
    for (var kind : Kind.values()) {
      if (budget(kind) == UNLIMITED) {
        unlimited.add(noun(kind, /* one= */ false));
      } else if (budget(kind) > 0) {
        limited.add(count(budget(kind), kind) + (kind == Kind.FAILURES ? " (a rank crashes)" : ""));
      }
    }
    if (!network.isEmpty()) {
      var kinds = network.stream().map(Fault::toString).collect(joining(" or "));
      limited.add("%s (%s)".formatted(Text.count(networkFaults, "network fault"), kinds));
    }
    parts.addAll(crashesWithoutBudget());
    if (!unlimited.isEmpty()) {
      parts.add("any number of " + String.join(", ", unlimited));
    }
    if (!limited.isEmpty()) {
      parts.add("at most " + String.join(", ", limited));
    }
    parts.add(
        limited.isEmpty() && unlimited.isEmpty() ? "every budget is 0" : "other budgets are 0");
    return String.join("; ", parts);
  }

  /// Returns a phrase such as `2 ranks, 2 directories, 1 stop; no client, no crash`. It adds up the
  /// budgets of [#ROUTINE] events, and omits the [#disturbances].
  String briefWords() {
    int clients = model.shape().clients().size();
    var present = new ArrayList<String>();
    var absent = new ArrayList<String>();
    present.add(Text.count(ranks(), "rank"));
    present.add(Text.format("%,d directories", model.shape().parent().size()));
    if (clients == 0) {
      absent.add("no client");
    } else {
      present.add(Text.count(clients, "client"));
    }
    for (var kind : Kind.values()) {
      if (budget(kind) > 0 && !ROUTINE.contains(kind)) {
        present.add(
            kind == Kind.EXPORTS ? Text.count(budget(kind), "export") : count(budget(kind), kind));
      }
    }
    long routine = ROUTINE.stream().mapToLong(this::budget).sum();
    if (routine > 0) {
      present.add(Text.count(routine, "competing request"));
    }
    present.addAll(crashesWithoutBudget());
    if (!allowCrash()) {
      absent.add("no crash");
    }
    return String.join(", ", present) + (absent.isEmpty() ? "" : "; " + String.join(", ", absent));
  }

  /// Returns the waits that may never end in this model, but do not violate `property`, because
  /// real Ceph would end them. TLA+: the comments of `NoHang` and `StopEndsProp`.
  List<String> exemptWaits(String property) {
    boolean stops = budget(Kind.STOPS) > 0;
    boolean lacksStandby =
        budget(Kind.FAILURES) > budget(Kind.STANDBYS) || !crashesWithoutBudget().isEmpty();
    boolean isRest = property.equals("RestInv");
    boolean isStop = stops && (property.equals("StopEndsInv") || property.equals("StopEndsProp"));
    var waits = new ArrayList<ExemptWait>();
    if (isRest && model.rules().freezesGoStale()) {
      waits.add(ExemptWait.FREEZE);
    }
    if (isStop) {
      waits.add(ExemptWait.DRAINS);
    }
    if ((isRest || isStop || property.equals("RestReachable")) && lacksStandby) {
      waits.add(ExemptWait.STANDBY);
    }
    if ((isRest || property.equals("RestReachable"))
        && model.shape().settings().injectSessionRace()) {
      waits.add(ExemptWait.CLIENT);
    }
    return waits.stream().map(ExemptWait::toString).toList();
  }

  /// Returns the size of the topology, the budgets that are not 0, and the other faults.
  ObjectNode json() {
    var json = JsonNodeFactory.instance.objectNode().put("ranks", ranks());
    json.put("directories", model.shape().parent().size());
    json.put("clients", model.shape().clients().size());
    var budgets = json.putObject("budgets");
    for (var kind : Kind.values()) {
      if (budget(kind) > 0) {
        budgets.put(SpentBudget.constant(kind), budget(kind));
      }
    }
    var kills = json.putArray("killPoints");
    model.kills().forEach(point -> kills.add(point.toString()));
    return json.put("networkFaults", networkFaults);
  }

  /// Returns a number of events with their noun, such as `2 stops`.
  public static String count(int number, Kind kind) {
    return Text.format("%,d %s", number, noun(kind, number == 1));
  }

  /// Returns the singular or plural noun for a kind of event.
  public static String noun(Kind kind, boolean one) {
    return switch (kind) {
      case EXPORTS -> one ? "requested export" : "requested exports";
      case PINS -> one ? "auth pin" : "auth pins";
      case LOCKS -> one ? "lock taken" : "locks taken";
      case WAITERS -> one ? "remote waiter" : "remote waiters";
      case TRIMS -> one ? "trim" : "trims";
      case STOPS -> one ? "stop" : "stops";
      case DRAINS -> one ? "pass of a stopping rank" : "passes of a stopping rank";
      case EPOCHS -> one ? "map that changes nothing" : "maps that change nothing";
      case FAILURES -> one ? "failure" : "failures";
      case STANDBYS -> one ? "standby that takes over" : "standbys that take over";
      case RESTARTS -> one ? "restart of a stopped rank" : "restarts of stopped ranks";
      case SEGMENTS -> one ? "new journal segment" : "new journal segments";
      case QUEUED -> one ? "export queued" : "exports queued";
      case CLEARS -> one ? "queue emptied" : "queues emptied";
      case RESIZES -> one ? "limit set" : "limits set";
      case EMPTIES -> one ? "directory emptied" : "directories emptied";
      case ERRORS -> one ? "failed write" : "failed writes";
      case REQUESTS -> one ? "request across two ranks" : "requests across two ranks";
      case GONE -> one ? "client that disappears" : "clients that disappear";
      case RESETS -> one ? "broken connection" : "broken connections";
      case GATHERS -> one ? "change under a quota" : "changes under a quota";
      case UNMOUNTS -> one ? "unmount" : "unmounts";
      case BLACKLISTS -> one ? "blacklisted client" : "blacklisted clients";
      case SNAPSHOTS -> one ? "snapshot" : "snapshots";
      case SCATTERS -> one ? "answer for a scatter lock" : "answers for scatter locks";
      case LOOKUPS -> one ? "look-up" : "look-ups";
      case MKDIRS -> one ? "new directory" : "new directories";
      case REPINS -> one ? "export pin changed" : "export pins changed";
      case LAPSES -> one ? "export target that lapses" : "export targets that lapse";
    };
  }
}
