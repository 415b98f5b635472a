package tern.examples.published;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tern.harness.Actor;
import tern.harness.ActorSystem;
import tern.harness.Actors;
import tern.harness.Address;
import tern.harness.Copy;

/// Viewstamped Replication with diskless recovery. A replica that restarts forgets that it has
/// joined a view change, and can acknowledge an operation that the new view then loses.
///
/// Modelled after Liskov and Cowling, "Viewstamped Replication Revisited", with the kind of bug in
/// Michael and others, "Recovering Shared Objects Without Stable Storage" (DISC 2017). It leaves
/// out clients, commit messages, state transfer and reconfiguration.
///
/// @param keepsView whether the view number is on disk, which is the fix
record Vr(int replicas, int requests, int suspicions, int restarts, boolean keepsView)
    implements ActorSystem<Vr.Message> {
  sealed interface Message {}

  record Prepare(int view, int number, Op op) implements Message {}

  record PrepareOk(int view, int number) implements Message {}

  record StartViewChange(int view) implements Message {}

  record DoViewChange(int view, List<Op> log, int lastNormal, int commit) implements Message {}

  record StartView(int view, List<Op> log, int commit) implements Message {}

  record Recovery(int nonce) implements Message {}

  record RecoveryResponse(int view, int nonce, List<Op> log, int commit) implements Message {}

  enum Status {
    NORMAL,
    VIEW_CHANGE,
    RECOVERING
  }

  /// An operation is known by the view in which it was accepted, and its position.
  record Op(int view, int number) {}

  record Acked(Op op, int view) {}

  record State(
      Status status,
      int view,
      int lastNormal,
      List<Op> log,
      int commit,
      Map<Address, Integer> acks,
      Set<Address> starts,
      Map<Address, DoViewChange> dones,
      int nonce,
      Map<Address, RecoveryResponse> responses) {}

  /// A mutable copy of the state, for one step.
  static final class Draft {
    Status status;
    int view;
    int lastNormal;
    int commit;
    int nonce;
    List<Op> log;
    final Map<Address, Integer> acks;
    final Set<Address> starts;
    final Map<Address, DoViewChange> dones;
    final Map<Address, RecoveryResponse> responses;

    Draft(State s) {
      status = s.status;
      view = s.view;
      lastNormal = s.lastNormal;
      commit = s.commit;
      nonce = s.nonce;
      log = new ArrayList<>(s.log);
      acks = new HashMap<>(s.acks);
      starts = new HashSet<>(s.starts);
      dones = new HashMap<>(s.dones);
      responses = new HashMap<>(s.responses);
    }

    void enter(Status next, int v) {
      status = next;
      view = v;
      if (next == Status.NORMAL) {
        lastNormal = v;
      }
      acks.clear();
      starts.clear();
      dones.clear();
      responses.clear();
    }

    State done() {
      return new State(
          status,
          view,
          lastNormal,
          List.copyOf(log),
          commit,
          Map.copyOf(acks),
          Set.copyOf(starts),
          Map.copyOf(dones),
          nonce,
          Map.copyOf(responses));
    }
  }

  record Replica(int n, boolean keepsView) implements Actor<State, Message> {
    int f() {
      return n / 2;
    }

    Address primary(int view, Context<Message> me) {
      return me.group("r").get(view % n);
    }

    @Override
    public State start(Context<Message> me) {
      return new State(
          Status.NORMAL, 0, 0, List.of(), 0, Map.of(), Set.of(), Map.of(), 0, Map.of());
    }

    @Override
    public void steps(State s, Steps<State, Message> steps) {
      boolean leads = steps.self().index() - 1 == s.view % n;
      if (s.status == Status.NORMAL && leads) {
        steps.add(
            "Request",
            me -> {
              me.spend("requests");
              var d = new Draft(s);
              var op = new Op(s.view, s.log.size() + 1);
              d.log.add(op);
              me.broadcast(me.peers(), new Prepare(s.view, op.number, op));
              return d.done();
            });
      } else if (s.status != Status.RECOVERING) {
        steps.add(
            "Suspect",
            me -> {
              me.spend("suspicions");
              var d = new Draft(s);
              beginViewChange(d, s.view + 1, me);
              return d.done();
            });
      }
    }

    void beginViewChange(Draft d, int view, Context<Message> me) {
      d.enter(Status.VIEW_CHANGE, view);
      me.broadcast(me.peers(), new StartViewChange(view));
    }

    @Override
    public State restart(State before, Context<Message> me) {
      var d = new Draft(start(me));
      d.enter(Status.RECOVERING, keepsView ? before.view : 0);
      d.nonce = before.nonce + 1; // stands for a random nonce
      me.broadcast(me.peers(), new Recovery(d.nonce));
      return d.done();
    }

    @Override
    public State receive(State s, Address from, Message message, Context<Message> me) {
      if ((s.status == Status.RECOVERING) != (message instanceof RecoveryResponse)) {
        return me.ignore();
      }
      var d = new Draft(s);
      switch (message) {
        case Prepare(int view, int number, Op op) -> {
          if (view < s.view) {
            return me.ignore();
          }
          if (view > s.view || s.status != Status.NORMAL || number > s.log.size() + 1) {
            return me.later();
          }
          if (number > s.log.size()) {
            d.log.add(op);
          }
          me.send(from, new PrepareOk(view, number));
        }
        case PrepareOk(int view, int number) -> {
          if (view != s.view || s.status != Status.NORMAL) {
            return me.ignore();
          }
          d.acks.merge(from, number, Math::max);
          while (d.acks.values().stream().filter(k -> k > d.commit).count() >= f()) {
            me.record(new Acked(d.log.get(d.commit++), view));
          }
        }
        case StartViewChange(int view) -> {
          if (view > s.view) {
            beginViewChange(d, view, me);
          }
          if (view != d.view || d.status != Status.VIEW_CHANGE) {
            return me.ignore();
          }
          if (d.starts.add(from) && d.starts.size() == f()) {
            me.send(primary(view, me), new DoViewChange(view, s.log, s.lastNormal, s.commit));
          }
        }
        case DoViewChange m -> {
          if (m.view > s.view) {
            beginViewChange(d, m.view, me);
          }
          if (m.view != d.view || d.status != Status.VIEW_CHANGE) {
            return me.ignore();
          }
          d.dones.put(from, m);
          if (d.dones.size() > f() && d.dones.containsKey(me.self())) {
            d.log =
                d.dones.values().stream()
                    .max(
                        Comparator.comparingInt(DoViewChange::lastNormal)
                            .thenComparingInt(x -> x.log.size()))
                    .orElseThrow()
                    .log;
            d.commit = d.dones.values().stream().mapToInt(DoViewChange::commit).max().orElseThrow();
            d.enter(Status.NORMAL, m.view);
            me.broadcast(me.peers(), new StartView(m.view, d.log, d.commit));
          }
        }
        case StartView(int view, List<Op> log, int commit) -> {
          if (view < s.view || (view == s.view && s.status == Status.NORMAL)) {
            return me.ignore();
          }
          d.enter(Status.NORMAL, view);
          d.log = log;
          d.commit = commit;
          if (log.size() > commit) {
            me.send(from, new PrepareOk(view, log.size()));
          }
        }
        case Recovery(int nonce) -> {
          if (s.status != Status.NORMAL) {
            return me.later();
          }
          boolean leads = primary(s.view, me).equals(me.self());
          me.send(
              from,
              new RecoveryResponse(s.view, nonce, leads ? s.log : List.of(), leads ? s.commit : 0));
        }
        case RecoveryResponse m -> {
          if (m.nonce != s.nonce) {
            return me.ignore();
          }
          d.responses.put(from, m);
          int latest =
              d.responses.values().stream().mapToInt(RecoveryResponse::view).max().orElseThrow();
          var leader = d.responses.get(primary(latest, me));
          if (d.responses.size() > f() && leader != null && leader.view == latest) {
            d.enter(Status.NORMAL, latest);
            d.log = leader.log;
            d.commit = leader.commit;
            if (latest < s.view) {
              beginViewChange(d, s.view, me); // only with keepsView
            }
          }
        }
      }
      return d.done();
    }
  }

  @Override
  public void define(Actors<Message> system) {
    var all = system.add("r", replicas, new Replica(replicas, keepsView));
    system
        .unordered()
        .restarts(restarts)
        .budget("requests", requests)
        .budget("suspicions", suspicions);
    var acked = system.history("acked", Set.<Acked>of()).onRecord(Acked.class, Copy::with);

    system.always(
        "NothingLost",
        w ->
            w.history(acked).stream()
                .allMatch(a ->
                    w.states(all).values().stream()
                        .allMatch(s ->
                            s.status != Status.NORMAL
                                || s.view <= a.view
                                || s.log.contains(a.op))));
    system.sometimes(
        "NewView", w -> w.states(all).values().stream().anyMatch(s -> s.lastNormal > 0));
    system.sometimes(
        "Recovered",
        w ->
            w.states(all).values().stream()
                .anyMatch(s -> s.nonce > 0 && s.status == Status.NORMAL));
  }
}
