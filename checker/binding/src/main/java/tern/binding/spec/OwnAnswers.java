package tern.binding.spec;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Step;
import tern.checker.value.SpecState;
import tern.checker.value.Value;
import tern.tla.trace.NamedCall;

/// The answers of a [SpecWorker] for each thread, for callers whose states are values: traces, the
/// page, and random walks.
final class OwnAnswers implements SpecAnswers {
  /// The number of values that steps may add to a pool before it is replaced. Random walks would
  /// otherwise fill any heap.
  private static final int MAX_NEW_VALUES = 1 << 20;

  private final NumberedSpec first;
  private final ThreadLocal<Session> sessions;

  /// The worker of one thread.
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

  @SuppressWarnings("ThreadLocalUsage") // the sessions must end with this spec
  OwnAnswers(NumberedSpec spec) {
    this.first = spec;
    this.sessions = ThreadLocal.withInitial(() -> new Session(spec));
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
    var session = sessions.get();
    if (session.spec.numbering().pool().size() > session.maxValues) {
      session = new Session(first.renewed());
      sessions.set(session);
    }
    var found = session.worker.steps(session.numbers(state));
    var steps = new ArrayList<Step<SpecState, NamedCall>>(found.count());
    for (int i = 0; i < found.count(); i++) {
      steps.add(new Step<>(session.spec.event(found.event(i)), session.spec.state(found.state(i))));
    }
    return steps;
  }

  @Override
  public boolean hasStep(SpecState state) {
    var session = sessions.get();
    return session.worker.hasStep(session.numbers(state));
  }

  @Override
  public List<String> falseIn(SpecState state) {
    var session = sessions.get();
    var indices = session.worker.falseIn(session.numbers(state));
    return indices.stream().mapToObj(first.predicates()::get).toList();
  }

  @Override
  public List<String> violatedBy(@Nullable SpecState from, SpecState to) {
    var session = sessions.get();
    return from == null
        ? session.worker.violatedAtStart(session.numbers(to))
        : session.worker.violatedBy(session.numbers(from), session.spec.numbers(to));
  }

  @Override
  public Value value(String name, SpecState state) {
    var session = sessions.get();
    return session.worker.value(name, session.numbers(state));
  }
}
