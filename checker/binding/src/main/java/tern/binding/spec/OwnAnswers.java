package tern.binding.spec;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Step;
import tern.checker.value.SpecState;
import tern.checker.value.Value;
import tern.tla.trace.NamedCall;

/// The answers of [SpecWorker]s, for callers whose states are values: traces, the page, and random
/// walks.
final class OwnAnswers implements SpecAnswers {
  /// The number of values that steps may add to a pool before it is replaced. Random walks would
  /// otherwise fill any heap.
  private static final int MAX_NEW_VALUES = 1 << 20;

  private final NumberedSpec first;

  /// The sessions that no call is using. They belong to no thread, since the fuzzer and the server
  /// begin a new thread every few milliseconds.
  private final Deque<Session> idle = new ConcurrentLinkedDeque<>();

  /// A worker with its memos.
  private static final class Session {
    final NumberedSpec spec;
    final SpecWorker worker;
    final long maxValues;

    // The state that was numbered last, since callers ask many things about one state in a row.
    private @Nullable SpecState state;
    private int[] numbers = {};

    Session(NumberedSpec spec) {
      this.spec = spec;
      this.worker = spec.worker();
      this.maxValues = (long) spec.numbering().pool().size() + MAX_NEW_VALUES;
    }

    int[] numbers(SpecState wanted) {
      if (!wanted.equals(state)) {
        numbers = spec.numbers(wanted);
        state = wanted;
      }
      return numbers;
    }
  }

  OwnAnswers(NumberedSpec spec) {
    this.first = spec;
  }

  private <T> T inSession(Function<Session, T> question) {
    var session = idle.poll();
    if (session == null) {
      session = new Session(first);
    } else if (session.spec.numbering().pool().size() > session.maxValues) {
      session = new Session(first.renewed());
    }
    try {
      return question.apply(session);
    } finally {
      idle.push(session);
    }
  }

  /// Returns a view that builds a state only when it is read, since a spec may have millions.
  @Override
  public List<SpecState> initialStates() {
    var starts = first.initialStates();
    return new AbstractList<>() {
      @Override
      public SpecState get(int index) {
        return first.state(starts.get(index));
      }

      @Override
      public int size() {
        return starts.size();
      }
    };
  }

  @Override
  public List<Step<SpecState, NamedCall>> steps(SpecState state) {
    return inSession(it -> steps(it, state));
  }

  private static List<Step<SpecState, NamedCall>> steps(Session session, SpecState state) {
    var found = session.worker.steps(session.numbers(state));
    var steps = new ArrayList<Step<SpecState, NamedCall>>(found.count());
    for (int i = 0; i < found.count(); i++) {
      steps.add(new Step<>(session.spec.event(found.event(i)), session.spec.state(found.state(i))));
    }
    return steps;
  }

  @Override
  public boolean hasStep(SpecState state) {
    return inSession(it -> it.worker.hasStep(it.numbers(state)));
  }

  @Override
  public List<String> falseIn(SpecState state) {
    return inSession(it ->
        it.worker.falseIn(it.numbers(state)).stream().mapToObj(first.predicates()::get).toList());
  }

  @Override
  public List<String> violatedBy(@Nullable SpecState from, SpecState to) {
    return inSession(it ->
        from == null
            ? it.worker.violatedAtStart(it.numbers(to))
            : it.worker.violatedBy(it.numbers(from), it.spec.numbers(to)));
  }

  @Override
  public Value value(String name, SpecState state) {
    return inSession(it -> it.worker.value(name, it.numbers(state)));
  }
}
