package tern.checker.conform;

import io.vavr.Lazy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Value;
import tern.tla.referee.StateFacts;
import tern.tla.tlc.SpecService;
import tern.tla.tlc.TlcException;

/// Asks TLC for the steps and the predicates of states before they are needed, so that it works
/// while the protocol does. Several states travel together, since they share most of their values.
final class SpecAnswers {
  private static final int BATCH_SIZE = 4;

  private final SpecService tlc;
  private final List<String> predicates;
  private final Map<Integer, Batch> batches = new HashMap<>();
  private Batch open = new Batch();

  private static final class Batch {
    final List<Value> states = new ArrayList<>();

    /// The facts of each state; null until the batch is sent.
    @Nullable Lazy<List<StateFacts>> facts;
  }

  SpecAnswers(SpecService tlc, List<String> predicates) {
    this.tlc = tlc;
    this.predicates = predicates;
  }

  boolean isRequested(int number) {
    return batches.containsKey(number);
  }

  void request(int number, Value state) {
    if (batches.putIfAbsent(number, open) == null) {
      open.states.add(state);
      if (open.states.size() == BATCH_SIZE) {
        send();
      }
    }
  }

  private void send() {
    open.facts = Lazy.of(ask(open.states));
    open = new Batch();
  }

  private Supplier<List<StateFacts>> ask(List<Value> states) {
    var steps = tlc.submitDetailed(states);
    var values = tlc.submitValues(predicates, states);
    return () -> {
      var truths = values.await().stream().map(SpecAnswers::truths).iterator();
      return steps.await().stream().map(it -> new StateFacts(it, truths.next())).toList();
    };
  }

  static List<Boolean> truths(List<Value> values) {
    return values.stream().map(Value.of(true)::equals).toList();
  }

  /// Returns the facts of a state, once for each request.
  ///
  /// @throws TlcException if TLC cannot evaluate the spec in this state
  StateFacts take(int number, Value state) {
    request(number, state);
    var batch = Objects.requireNonNull(batches.remove(number));
    if (batch.facts == null) {
      send();
    }
    try {
      return Objects.requireNonNull(batch.facts).get().get(batch.states.indexOf(state));
    } catch (TlcException perhapsOfAnother) {
      return ask(List.of(state)).get().getFirst();
    }
  }
}
