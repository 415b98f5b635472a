package tern.tools.bench;

import java.io.File;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import tern.engine.text.Text;
import tern.examples.actors.Paxos;
import tern.examples.actors.RaftElection;
import tern.examples.actors.TwoPhase;
import tern.harness.Check;
import tern.harness.Copy;
import tern.harness.Fuzz;
import tern.support.JavaLauncher;

/// The benchmarks of protocols in Java that run from a cold start. Each has a JVM of its own, since
/// the JIT compiler would otherwise adapt to the earlier ones.
@SuppressWarnings("ImmutableEnumChecker") // the work has no state
public enum Workload {
  ACTORS(
      "two-phase commit as actors, 9 managers, 2 threads",
      () -> search(Check.of(new TwoPhase(9, 0, false)), 2)),
  PAXOS("Paxos, 3 proposers, 3 acceptors", () -> search(Check.of(new Paxos(3, 3, false)), 1)),
  RAFT("Raft, 4 servers, 1 restart", () -> search(raft(), 1)),
  SYMMETRIC_RAFT("Raft, 4 servers, 1 restart, symmetry", () -> search(raft().symmetry(), 1)),
  BROADCAST("broadcast, 5 peers, symmetry", () -> search(Check.of(new Broadcast(5)).symmetry(), 1)),
  WAREHOUSE("warehouse, 7 customers, 3 items", () -> search(Check.of(new Warehouse(7, 3)), 1)),
  FUZZED_WAREHOUSE(
      "warehouse, 12 customers, 4 items, fuzzed", () -> fuzz(Fuzz.of(new Warehouse(12, 4))));

  private static final int MAX_STATES = 50_000_000;
  private static final int EVENTS = 500_000;

  private final String what;
  private final LongSupplier work;

  /// One measurement of a whole process, in seconds.
  ///
  /// @param count the states of a search, or the steps of a fuzzer
  record Timing(String what, long count, double wall, double processor) {
    @Override
    public String toString() {
      return Text.format("%-49s %6.2f s %6.2f s of wall time %,11d", what, processor, wall, count);
    }
  }

  Workload(String what, LongSupplier work) {
    this.what = what;
    this.work = work;
  }

  /// Runs the named workload, and prints its count.
  public static void main(String[] args) {
    System.out.println(valueOf(args[0]).work.getAsLong());
  }

  /// Runs this workload in a JVM with the options of this one.
  Timing measure() {
    return measure(what, /* libraries= */ List.of(), List.of(Workload.class.getName(), name()));
  }

  /// Like [#measure()], for any main class that prints a count.
  ///
  /// @param libraries further entries of the class path
  /// @param main the class and its arguments
  static Timing measure(String what, List<String> libraries, List<String> main) {
    var classPath = Copy.with(libraries, System.getProperty("java.class.path"));
    var command = new ArrayList<>(List.of(JavaLauncher.PATH));
    command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
    command.addAll(List.of("-cp", String.join(File.pathSeparator, classPath)));
    command.addAll(main);
    var ended = TimedProcess.succeed(Path.of("").toAbsolutePath(), command);
    return new Timing(
        what, Long.parseLong(ended.output().strip()), ended.wall(), ended.processor());
  }

  private static Check<?, ?> raft() {
    return Check.of(new RaftElection(4, 3, 1, false));
  }

  private static long search(Check<?, ?> check, int threads) {
    var safety = check.only(it -> !it.kind().isLiveness());
    return safety.maxStates(MAX_STATES).threads(threads).run().requireHolds().graph().size();
  }

  private static long fuzz(Fuzz<?, ?> fuzz) {
    var _ = fuzz.threads(1).steps(100).seed(1).events(EVENTS).run().requireHolds();
    return EVENTS;
  }
}
