package tern.examples;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Predicate;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Model;
import tern.kernel.cluster.Shape;
import tern.runtime.Answer;
import tern.runtime.Names;
import tern.runtime.Operation;
import tern.runtime.Ready;
import tern.runtime.Server;
import tern.runtime.StopException;
import tern.runtime.Storage;
import tern.runtime.local.Site;
import tern.runtime.wire.Bytes;

/// An example of embedding the runtime: a service with one counter per directory. Counters migrate
/// between ranks and survive crashes.
///
/// Arguments: the cluster's directory, then `monitor`, `rank N`, `add PATH` or `export PATH FROM
/// TO`.
public final class CounterServer implements Storage {
  private static final Model MODEL =
      Model.of(
          Shape.plain(
              2,
              TreeMap.of(Dir.ROOT, Dir.NONE, new Dir("/a"), Dir.ROOT),
              TreeMap.of(Dir.ROOT, Rank.ROOT),
              TreeMap.empty(),
              TreeSet.empty()),
          Budget.NONE,
          TreeSet.of(Repair.values()));

  /// The counter of each directory. The counters are kept only in memory, because the journal
  /// restores them after a crash.
  private TreeMap<Dir, Long> counters = TreeMap.empty();

  @Override
  public void apply(Dir dir, Bytes update) {
    counters = counters.put(dir, 1L, Long::sum);
  }

  @Override
  public Answer read(Dir dir, Bytes query) {
    return new Answer.Done(Bytes.of(counters.getOrElse(dir, 0L).toString()));
  }

  @Override
  public TreeMap<Dir, Bytes> pack(Predicate<Dir> dirs) {
    return counters.filterKeys(dirs).mapValues(count -> Bytes.of(count.toString()));
  }

  @Override
  public void unpack(Dir dir, Bytes contents) {
    counters = counters.put(dir, Long.valueOf(contents.toString()));
  }

  @Override
  public void retain(Predicate<Dir> dirs) {
    counters = counters.filterKeys(dirs);
  }

  public static void main(String[] args) {
    try {
      System.out.println(run(args));
    } catch (StopException e) {
      System.err.println(e.getMessage());
      System.exit(2);
    }
  }

  private static Answer run(String[] args) {
    var command = Vector.of(args).drop(1).mkString(" ");
    if (!command.matches("monitor|rank [01]|add \\S+|export \\S+ [01] [01]")) {
      throw new StopException(
          "expected DIRECTORY (monitor | rank N | add PATH | export PATH FROM TO)");
    }
    var site = new Site(MODEL, Path.of(args[0]));
    switch (args[1]) {
      case "monitor" -> {
        try (var monitor = site.monitor(_ -> {})) {
          monitor.run();
        }
      }
      case "rank" -> {
        try (var seat = site.rank(rank(args[2]))) {
          new Server(
                  MODEL, rank(args[2]), seat.host(new CounterServer()), CounterServer::printChanges)
              .run();
        }
      }
      case "add" -> {
        var dir = new Dir(args[2]);
        var answer = call(site, Rank.ROOT, new Operation.Write(dir, Bytes.EMPTY));
        return answer.equals(Answer.DONE)
            ? call(site, Rank.ROOT, new Operation.Read(dir, Bytes.EMPTY))
            : answer;
      }
      default -> {
        var export = new Event.ExportDir(rank(args[3]), new Dir(args[2]), rank(args[4]));
        return call(site, export.r(), new Operation.Wish(export));
      }
    }
    return Answer.DONE;
  }

  private static Rank rank(String number) {
    return new Rank(Integer.parseInt(number));
  }

  private static void printChanges(Ready ready) {
    ready
        .changes()
        .forEach((dir, change) ->
            System.out.println(Names.of(ready.after().rank()) + " " + dir + " " + change));
  }

  private static Answer call(Site site, Rank first, Operation operation) {
    try (var caller = site.caller()) {
      return caller.call(Names.of(first), operation, Duration.ofSeconds(30));
    }
  }
}
