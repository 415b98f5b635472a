package tern.ceph.refinement;

import io.vavr.collection.HashSet;
import io.vavr.collection.Set;
import java.util.ArrayList;
import java.util.List;
import tern.ceph.refinement.AbstractState.Mail;

/// The steps that one rank can take in `ManyMigrations`, other than `Update` and `Forget`.
/// `AbstractStepsTest` has TLC confirm them on the TLA+ text.
final class AbstractSteps {
  private static final Set<Integer> NOBODY = HashSet.empty();

  private final AbstractState state;
  private final int r;
  private final AbstractRank self;
  private final List<Step> steps = new ArrayList<>();

  record Step(String action, AbstractState from, AbstractState to) {}

  private AbstractSteps(AbstractState state, int r) {
    this.state = state;
    this.r = r;
    this.self = state.rank(r);
  }

  static List<Step> of(AbstractState state, int r) {
    var found = new AbstractSteps(state, r);
    found.log();
    if (state.rank(r).is("down")) {
      found.boot();
    } else {
      found.alone();
      state.others(r).forEach(found::towards);
      state.msgs().forEach(found::take);
    }
    return found.steps;
  }

  private void add(String action, AbstractState next) {
    steps.add(new Step(action, state, next));
  }

  private void add(String action, AbstractRank next) {
    add(action, state.with(r, next));
  }

  private void log() {
    var logged =
        switch (self.todo()) {
          case "Start" -> self.withJournal("ambiguous", "-");
          case "Start, Abort" -> self.withJournal("ambiguous", "Abort");
          case "Finish" -> self.withJournal("owned", "-");
          case "Abort", "Export" -> self.withJournal("none", "-");
          default -> null;
        };
    if (logged != null) {
      add(
          "Log",
          switch (self.phase()) {
            case "logging" -> state.with(r, logged.in("acking")).sending(r, self.peer(), "Ack");
            case "committing" -> state.with(r, logged.in("idle")).sending(r, self.peer(), "Finish");
            default -> state.with(r, logged);
          });
    }
  }

  private void boot() {
    boolean doubts = self.log().equals("ambiguous");
    boolean owns = self.log().equals("owned");
    var booted = self.submitting("-").in(doubts ? "resolving" : "idle");
    add(
        "Boot",
        booted.awaiting(doubts ? state.others(r) : NOBODY, owns ? state.others(r) : NOBODY));
  }

  private void alone() {
    var crashed =
        self.in("down")
            .withLife(self.inc() + 1, self.knows().map(_ -> 1), self.ready())
            .awaiting(NOBODY, NOBODY);
    add("Crash", crashed);
    add("Crash", crashed.submitting("-"));
    if (self.is("preparing")) {
      add("Cancel", self.in("idle"));
    }
    if (self.is("preparing") && self.todo().equals("-")) {
      add("SendData", state.with(r, self.in("exporting")).sending(r, self.peer(), "Dir"));
    }
    if (self.is("resolving") && self.missing().isEmpty()) {
      add("EndResolve", settled("Finish"));
    }
    if (self.isSettled()) {
      add("EndRecovery", self.withLife(self.inc(), self.knows(), self.inc()));
    }
  }

  private void towards(int q) {
    boolean commits = self.todo().equals("Export");
    boolean allReady = state.others(r).forAll(it -> self.knows().get(it) <= state.rank(it).ready());
    if (self.is("idle") && self.holds() && !commits && self.unheard().isEmpty() && allReady) {
      add("Begin", self.in("preparing", q));
    }
    add("Suspect", suspecting(q));
    if (self.is("idle", "resolving") && !commits) {
      add("SendResolve", state.sending(r, q, self.holds() ? "Mine" : "NotMine"));
    }
    if (self.isSettled()) {
      add("SendRejoinAck", state.sending(r, q, "RejoinAck"));
    }
  }

  private AbstractRank suspecting(int q) {
    var next = self.withLife(self.inc(), self.knows().update(q, it -> it + 1), self.ready());
    if (self.peer() != q || self.is("unsure", "resolving")) {
      return next;
    }
    return switch (self.phase()) {
      case "acking" -> next.in("unsure");
      case "logging" -> next.in("idle").submitting("Start, Abort");
      default -> next.in("idle");
    };
  }

  private void take(Mail m) {
    if (m.to() != r || m.receiver() != self.inc() || m.sender() != self.knows().get(m.from())) {
      return;
    }
    var rest = state.without(m);
    switch (m.type()) {
      case "Dir" -> add("TakeData", rest.with(r, self.in("logging", m.from()).submitting("Start")));
      case "Ack" -> add("TakeAck", rest.with(r, self.in("committing").submitting("Export")));
      case "Finish" -> add("TakeFinish", rest.with(r, self.in("idle").submitting("Finish")));
      case "RejoinAck" ->
          add("TakeRejoinAck", self.awaiting(self.missing(), self.unheard().remove(m.from())));
      default -> takeResolve(m.from(), m.type().equals("Mine"));
    }
  }

  private void takeResolve(int from, boolean claimed) {
    if (self.is("unsure") && self.peer() == from) {
      add("TakeResolve", settled(claimed ? "Abort" : "Finish"));
    } else if (self.is("resolving")) {
      var heard = self.awaiting(self.missing().remove(from), self.unheard());
      add("TakeResolve", claimed ? settled("Abort") : heard);
    }
  }

  private AbstractRank settled(String entry) {
    return self.in("idle").submitting(entry).awaiting(NOBODY, self.unheard());
  }

  /// Returns rank `r` after one step of `Forget` towards `goal`, or unchanged if none leads there.
  static AbstractRank forget(int r, AbstractRank self, AbstractRank goal) {
    var missing = goal.missing().removeAll(self.missing()).take(1);
    var unheard = goal.unheard().removeAll(self.unheard()).take(1);
    if (self.is("idle", "down", "resolving") && self.peer() != r) {
      return self.in(self.phase(), r);
    } else if (self.ready() > Math.max(goal.ready(), 1)) {
      return self.withLife(self.inc(), self.knows(), self.ready() - 1);
    } else if (missing.nonEmpty()) {
      return self.awaiting(self.missing().addAll(missing), self.unheard());
    }
    return self.awaiting(self.missing(), self.unheard().addAll(unheard));
  }
}
