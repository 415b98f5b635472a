package tern.examples.published;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tern.harness.Actor;
import tern.harness.ActorSystem;
import tern.harness.Actors;
import tern.harness.Address;
import tern.harness.Copy;

/// Zyzzyva with three correct replicas, and a Byzantine one that is the primary of view 0. Client
/// `n` wants request `n` in the first slot of the log. It completes with four matching responses,
/// or with three that it turns into a commit certificate, which three replicas confirm. A new
/// primary prefers any certificate to two matching orders, even if the orders are from a later
/// view, in which a request may have completed.
///
/// Modelled after Abraham and others, "Revisiting Fast Practical Byzantine Fault Tolerance" (arXiv
/// 1712.01367), with the fix of arXiv 1801.10022. It leaves out later slots, and the accusations
/// before a view change.
///
/// @param fixed whether the evidence from the later view wins
record Zyzzyva(int views, boolean fixed) implements ActorSystem<Zyzzyva.Message> {
  /// A request in the slot, in some view. It also stands for the certificate of that fact.
  record Slot(int view, int request) {}

  static final Slot NONE = new Slot(-1, 0);
  static final List<Integer> REQUESTS = List.of(1, 2);

  sealed interface Message {}

  /// The primary's order: in view 0 its OrderRequest, and in later views its NewView.
  record Order(Slot slot) implements Message {}

  record Response(Slot slot) implements Message {}

  record Commit(Slot slot) implements Message {}

  record LocalCommit(Slot slot) implements Message {}

  record ViewChange(int view, Slot ordered, Slot certificate) implements Message {}

  static Address primary(int view, Actor.Directory all) {
    return all.group("r").get((view - 1) % 3);
  }

  static Address client(Slot slot, Actor.Directory all) {
    return all.group("c").get(slot.request - 1);
  }

  record State(int view, Slot ordered, Slot certificate, Map<Address, ViewChange> reports) {}

  record Replica(int views, boolean fixed) implements Actor<State, Message> {
    @Override
    public State start(Context<Message> me) {
      return new State(0, NONE, NONE, Map.of());
    }

    @Override
    public void steps(State s, Steps<State, Message> steps) {
      if (s.view + 1 == views) {
        return;
      }
      steps.addOptional(
          "Suspect",
          me -> {
            var report = new ViewChange(s.view + 1, s.ordered, s.certificate);
            boolean leads = primary(report.view, me).equals(me.self());
            if (!leads) {
              me.send(primary(report.view, me), report);
            }
            return new State(
                report.view,
                s.ordered,
                s.certificate,
                leads ? Map.of(me.self(), report) : Map.of());
          });
    }

    @Override
    public State receive(State s, Address from, Message message, Context<Message> me) {
      if (message instanceof Order(Slot slot)
          && slot.view >= s.view
          && slot.view > s.ordered.view) {
        return execute(s, slot, me);
      }
      if (message instanceof Commit(Slot slot) && slot.view == s.view && slot.equals(s.ordered)) {
        me.send(from, new LocalCommit(slot));
        return new State(s.view, s.ordered, slot, s.reports);
      }
      if (message instanceof ViewChange m && m.view >= s.view && m.view > s.ordered.view) {
        if (m.view > s.view) {
          return me.later();
        }
        var reports = Copy.with(s.reports, from, m);
        if (reports.size() < 3) {
          return new State(s.view, s.ordered, s.certificate, reports);
        }
        var slot = new Slot(s.view, select(reports.values(), me));
        me.broadcast(Copy.with(me.peers(), me.address("byzantine")), new Order(slot));
        return execute(s, slot, me);
      }
      return me.ignore();
    }

    State execute(State s, Slot slot, Context<Message> me) {
      me.send(client(slot, me), new Response(slot));
      return new State(slot.view, slot, s.certificate, Map.of());
    }

    int select(Collection<ViewChange> reports, Context<Message> me) {
      Slot certified =
          reports.stream()
              .map(ViewChange::certificate)
              .max(Comparator.comparingInt(Slot::view))
              .orElseThrow();
      for (int request : REQUESTS) {
        var views =
            reports.stream()
                .map(ViewChange::ordered)
                .filter(it -> it.request == request)
                .map(Slot::view)
                .sorted(Comparator.reverseOrder())
                .toList();
        if (views.size() >= 2 && (fixed ? views.get(1) > certified.view : certified.equals(NONE))) {
          return request;
        }
      }
      return certified.equals(NONE) ? me.choose(REQUESTS) : certified.request;
    }
  }

  /// The evidence that the Byzantine replica can show, since it cannot forge the others'
  /// signatures.
  record Evidence(int view, Set<Slot> orders, Set<Slot> certificates) {}

  /// A replica that orders either request at each other one, supports everything, and reports
  /// whatever it can show.
  record Byzantine(int views) implements Actor<Evidence, Message> {
    @Override
    public Evidence start(Context<Message> me) {
      return new Evidence(-1, Set.of(new Slot(0, 1), new Slot(0, 2)), Set.of(NONE));
    }

    @Override
    public void steps(Evidence s, Steps<Evidence, Message> steps) {
      if (s.view + 1 == views) {
        return;
      }
      steps.addOptional(
          s.view < 0 ? "Equivocate" : "Report",
          me -> {
            if (s.view < 0) {
              for (Address to : me.group("r")) {
                me.send(to, new Order(new Slot(0, me.choose(REQUESTS))));
              }
              for (int request : REQUESTS) {
                me.send(client(new Slot(0, request), me), new Response(new Slot(0, request)));
              }
            } else {
              me.send(
                  primary(s.view + 1, me),
                  new ViewChange(s.view + 1, me.choose(s.orders), me.choose(s.certificates)));
            }
            return new Evidence(s.view + 1, s.orders, s.certificates);
          });
    }

    @Override
    public Evidence receive(Evidence s, Address from, Message message, Context<Message> me) {
      if (message instanceof Order(Slot slot)) {
        me.send(client(slot, me), new Response(slot));
        return new Evidence(s.view, Copy.with(s.orders, slot), s.certificates);
      }
      Slot slot = ((Commit) message).slot;
      me.send(from, new LocalCommit(slot));
      return new Evidence(s.view, s.orders, Copy.with(s.certificates, slot));
    }
  }

  /// A client's state, with only the replies of the latest view that it has heard of.
  record Waiting(Slot slot, Set<Address> responses, boolean certified, Set<Address> commits) {
    boolean complete() {
      return responses.size() == 4 || commits.size() >= 3;
    }
  }

  record Client() implements Actor<Waiting, Message> {
    @Override
    public Waiting start(Context<Message> me) {
      return new Waiting(NONE, Set.of(), false, Set.of());
    }

    @Override
    public void steps(Waiting s, Steps<Waiting, Message> steps) {
      if (s.responses.size() != 3 || s.certified) {
        return;
      }
      steps.add(
          "Certify",
          me -> {
            me.broadcast(Copy.with(me.group("r"), me.address("byzantine")), new Commit(s.slot));
            return new Waiting(s.slot, s.responses, true, s.commits);
          });
    }

    @Override
    public Waiting receive(Waiting s, Address from, Message message, Context<Message> me) {
      if (s.complete()) {
        return me.ignore();
      }
      return switch (message) {
        case Response(Slot slot) when slot.view > s.slot.view ->
            new Waiting(slot, Set.of(from), false, Set.of());
        case Response(Slot slot) when slot.equals(s.slot) ->
            new Waiting(slot, Copy.with(s.responses, from), s.certified, s.commits);
        case LocalCommit(Slot slot) when slot.equals(s.slot) ->
            new Waiting(slot, s.responses, true, Copy.with(s.commits, from));
        default -> me.ignore();
      };
    }
  }

  @Override
  public void define(Actors<Message> system) {
    system.add("byzantine", new Byzantine(views));
    var replicas = system.add("r", 3, new Replica(views, fixed));
    var clients = system.add("c", 2, new Client());
    system.unordered();

    system.always(
        "CompletedStays",
        w ->
            w.states(clients).values().stream()
                .filter(Waiting::complete)
                .allMatch(c ->
                    w.states(replicas).values().stream()
                        .allMatch(s ->
                            s.ordered.view <= c.slot.view || s.ordered.request == c.slot.request)));
  }
}
