package tern.tools.bench;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.Consumer;
import tern.harness.Check;
import tern.harness.StateMachine;
import tern.tools.bench.Workload.Timing;

/// Times [Check] against a search with a `HashSet`, on [StyledPaxos] in each [Style]. Each search
/// has one thread and a JVM of its own.
public final class StyleBench {
  /// The numbers of values, which give about 200,000 and 1,400,000 states.
  private static final List<Integer> SIZES = List.of(2, 6);

  private static final String CHECK = "Check";
  private static final String PLAIN = "HashSet";

  private StyleBench() {}

  /// Runs one search, and prints its number of states. The arguments are the style, the number of
  /// values and the search.
  public static void main(String[] args) {
    var paxos = new StyledPaxos(Style.valueOf(args[0]), Integer.parseInt(args[1]));
    System.out.println(
        args[2].equals(CHECK)
            ? Check.of(paxos).skip("equal-values").threads(1).requireHolds().states()
            : plainSearch(paxos));
  }

  /// Searches as one would without Tern, but tests no invariant.
  static <S> int plainSearch(StateMachine<S, ?> machine) {
    var seen = new HashSet<>(List.of(machine.initial()));
    for (var queue = new ArrayDeque<>(seen); !queue.isEmpty(); ) {
      for (var step : machine.steps(queue.remove())) {
        if (seen.add(step.next())) {
          queue.add(step.next());
        }
      }
    }
    return seen.size();
  }

  /// Runs all measurements, unless Guava is missing.
  ///
  /// @param guava the directory into which Maven copies Guava, which is no part of Tern
  static List<Timing> run(Path guava, Consumer<String> print) {
    if (!Files.isDirectory(guava)) {
      print.accept("Skipped the styles of states: there is no " + guava);
      return List.of();
    }
    var timings = new ArrayList<Timing>();
    for (int values : SIZES) {
      for (var style : Style.values()) {
        for (var search : List.of(CHECK, PLAIN)) {
          var what = "Paxos with %s values, %s, %s".formatted(values, style, search);
          var arguments =
              List.of(StyleBench.class.getName(), style.name(), String.valueOf(values), search);
          timings.add(Workload.measure(what, List.of(guava + "/*"), arguments));
          print.accept(timings.getLast().toString());
        }
      }
    }
    return List.copyOf(timings);
  }
}
