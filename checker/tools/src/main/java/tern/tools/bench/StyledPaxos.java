package tern.tools.bench;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Step;
import tern.harness.Property;
import tern.harness.StateMachine;

/// Paxos with three acceptors and three ballots, whose messages stay in one set of some [Style].
record StyledPaxos(Style style, int values)
    implements StateMachine<StyledPaxos.State, StyledPaxos.Event> {
  private static final int ACCEPTORS = 3;
  private static final int BALLOTS = 3;
  private static final int NO_VALUE = 0;

  record State(Object acceptors, Object messages) {}

  record Event(String name, int first, int second) {}

  private record Acceptor(int promised, int ballot, int value) {}

  private record Prepare(int ballot) {}

  private record Promise(int from, int ballot, int voted, int value) {}

  private record Accept(int ballot, int value) {}

  private record Vote(int from, int ballot, int value) {}

  @Override
  public State initial() {
    var acceptors = style.emptyMap();
    for (int i = 0; i < ACCEPTORS; i++) {
      acceptors = style.put(acceptors, i, new Acceptor(0, 0, NO_VALUE));
    }
    return new State(acceptors, style.emptySet());
  }

  @Override
  public List<Property<State>> properties() {
    return List.of(Property.always("Agreement", it -> chosenValues(it) < 2));
  }

  private int chosenValues(State state) {
    int chosen = 0;
    for (int value = 1; value <= values; value++) {
      chosen += isChosen(state, value) ? 1 : 0;
    }
    return chosen;
  }

  private static boolean isChosen(State state, int value) {
    for (int ballot = 1; ballot <= BALLOTS; ballot++) {
      int votes = 0;
      for (int i = 0; i < ACCEPTORS; i++) {
        votes += Style.has(state.messages, new Vote(i, ballot, value)) ? 1 : 0;
      }
      if (2 * votes > ACCEPTORS) {
        return true;
      }
    }
    return false;
  }

  @Override
  public List<Step<State, Event>> steps(State state) {
    var steps = new ArrayList<Step<State, Event>>();
    @Nullable Promise[][] promises = new Promise[BALLOTS + 1][ACCEPTORS];
    for (var message : (Iterable<?>) state.messages) {
      if (message instanceof Promise it) {
        promises[it.ballot][it.from] = it;
      }
    }
    for (int ballot = 1; ballot <= BALLOTS; ballot++) {
      if (Style.has(state.messages, new Prepare(ballot))) {
        addStepsOfBallot(state, ballot, promises[ballot], steps);
      } else {
        steps.add(send(state, new Event("Prepare", ballot, 0), new Prepare(ballot)));
      }
    }
    return steps;
  }

  private void addStepsOfBallot(
      State state, int ballot, @Nullable Promise[] promises, List<Step<State, Event>> steps) {
    int asked = NO_VALUE;
    for (int value = 1; value <= values && asked == NO_VALUE; value++) {
      asked = Style.has(state.messages, new Accept(ballot, value)) ? value : NO_VALUE;
    }
    for (int i = 0; i < ACCEPTORS; i++) {
      var now = (Acceptor) Style.get(state.acceptors, i);
      if (ballot > now.promised) {
        var next = new Acceptor(ballot, now.ballot, now.value);
        steps.add(reply(state, "Promise", i, next, new Promise(i, ballot, now.ballot, now.value)));
      }
      if (asked != NO_VALUE && ballot >= now.promised && ballot > now.ballot) {
        steps.add(
            reply(
                state, "Vote", i, new Acceptor(ballot, ballot, asked), new Vote(i, ballot, asked)));
      }
      var one = promises[i];
      var other = promises[(i + 1) % ACCEPTORS];
      if (asked == NO_VALUE && one != null && other != null) {
        int forced = (one.voted > other.voted ? one : other).value;
        for (int value = 1; value <= values; value++) {
          if (forced == NO_VALUE || forced == value) {
            steps.add(
                send(state, new Event("Accept" + value, ballot, i), new Accept(ballot, value)));
          }
        }
      }
    }
  }

  private Step<State, Event> send(State state, Event event, Object message) {
    return new Step<>(event, new State(state.acceptors, style.add(state.messages, message)));
  }

  private Step<State, Event> reply(
      State state, String name, int acceptor, Acceptor next, Object message) {
    var after =
        new State(style.put(state.acceptors, acceptor, next), style.add(state.messages, message));
    return new Step<>(new Event(name, acceptor, next.promised), after);
  }
}
