package tern.tools.bench;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.harness.History;
import tern.harness.Sequential;
import tern.support.OutputFile;
import tern.support.UserError;
import tern.tools.bench.FuzzBench.Figure;

/// The benchmark of [History], on a random linearizable history of a key-value store.
final class HistoryBench {
  private static final int CLIENTS = 50;
  private static final int KEYS = 20;
  private static final int OPERATIONS = 20_000;
  private static final int COPIES = 10;
  private static final List<String> KINDS = List.of("get", "get", "put", "append");

  private final Store model = new Store();
  private final Random random = new Random(1);
  private final Map<Integer, String> store = new HashMap<>();
  private final Map<Integer, Pending> pending = new HashMap<>();
  private final History<Operation, String> history = new History<>();
  private final List<String> lines = new ArrayList<>();

  private record Operation(String kind, int key, String value) {}

  /// An operation that has been invoked, with its result once it has taken effect.
  private record Pending(Operation operation, int invoked, @Nullable String result) {}

  private record Store() implements Sequential<String, Operation, String> {
    @Override
    public String initial() {
      return "";
    }

    @Override
    public Next<String, String> apply(String state, Operation operation) {
      return switch (operation.kind) {
        case "get" -> new Next<>(state, state);
        case "put" -> new Next<>(operation.value, operation.value);
        default -> new Next<>(state + operation.value, operation.value);
      };
    }

    @Override
    public Object key(Operation operation) {
      return operation.key;
    }
  }

  private HistoryBench() {
    for (int time = 0; lines.size() < OPERATIONS || !pending.isEmpty(); time++) {
      advance(random.nextInt(CLIENTS), time);
    }
  }

  /// Measures the check, and writes the history to `file` for other checkers. Each line has a
  /// client, the times of invocation and completion, the kind of operation, its key, and the value
  /// that was written or read, or `-` if that is empty.
  static Figure run(Path file) {
    OutputFile.write(file, String.join("\n", new HistoryBench().lines) + "\n");
    var _ = checkCopies();
    var what = "History, operations of %s clients on %s keys".formatted(CLIENTS, KEYS);
    return new Figure(what, (long) COPIES * OPERATIONS, checkCopies());
  }

  /// Checks several copies, as a history remembers its verdict. Returns the processor seconds.
  private static double checkCopies() {
    var copies = Stream.generate(() -> new HistoryBench().history).limit(COPIES).toList();
    double begin = TimedProcess.processorOfThisJvm();
    if (!copies.stream().allMatch(it -> it.isLinearizable(new Store()))) {
      throw new UserError("History rejects a linearizable history");
    }
    return TimedProcess.processorOfThisJvm() - begin;
  }

  /// Lets a client's operation begin, take effect, or complete.
  private void advance(int client, int time) {
    var open = pending.get(client);
    if (open == null) {
      if (lines.size() + pending.size() < OPERATIONS) {
        var kind = KINDS.get(random.nextInt(KINDS.size()));
        var operation = new Operation(kind, random.nextInt(KEYS), "v" + time);
        history.invoke(client, operation);
        pending.put(client, new Pending(operation, time, null));
      }
    } else if (open.result == null) {
      var next = model.apply(store.getOrDefault(open.operation.key, ""), open.operation);
      store.put(open.operation.key, next.state());
      pending.put(client, new Pending(open.operation, open.invoked, next.result()));
    } else {
      history.complete(client, open.result);
      pending.remove(client);
      var value = open.result.isEmpty() ? "-" : open.result;
      lines.add(
          "%s %s %s %s %s %s"
              .formatted(
                  client, open.invoked, time, open.operation.kind, open.operation.key, value));
    }
  }
}
