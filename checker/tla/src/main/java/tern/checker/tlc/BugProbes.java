package tern.checker.tlc;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import tern.checker.tlc.wire.KnownBug;
import tern.checker.tlc.wire.KnownBugSite;
import tern.tla.support.Cleanup;

/// Finds out which known bugs a TLC has, by running it on a tiny spec for each. A version number
/// cannot tell, since the releases of TLC lack fixes that older nightly builds have.
final class BugProbes {
  private static final Map<Question, Boolean> ANSWERS = new ConcurrentHashMap<>();

  /// The bugs whose fix is to refuse the spec.
  private static final Set<KnownBug> REFUSED =
      Set.of(KnownBug.STRONG_FAIRNESS, KnownBug.ALWAYS_IN_SPEC);

  private static final String UNCHANGING_SPEC = "Spec == x = 0 /\\ [][x' = x]_x\n";

  private record Question(TlcJar jar, KnownBug bug) {}

  /// A spec that defines `Spec` and the property `Claim` over the variable `x`.
  ///
  /// @param wrong the verdict of a TLC that has the bug
  private record Probe(Class<? extends Verdict> wrong, String definitions) {}

  private BugProbes() {}

  /// Returns a warning for each site whose bug the TLC in `jar` has. The bundled TLC has all.
  static List<TlcWarning> warnings(TlcJar jar, List<KnownBugSite> sites) {
    return sites.stream()
        .filter(it ->
            jar.isBundledVersion()
                || ANSWERS.computeIfAbsent(
                    new Question(jar, it.bug()), unused -> has(jar, it.bug())))
        .map(it -> new TlcWarning(it.module(), it.line(), it.bug().construct(), it.bug().issue()))
        .toList();
  }

  private static boolean has(TlcJar jar, KnownBug bug) {
    Path directory = Cleanup.temporaryDirectory();
    try (TlcRun run =
        TlcRun.start(jar, spec(bug, directory), TlcOptions.workers(1), unused -> {})) {
      Verdict verdict = run.awaitVerdict();
      // An unexpected failure does not show that TLC has the fix.
      return isWrong(bug, verdict) || (verdict instanceof Verdict.Failed && !REFUSED.contains(bug));
    } finally {
      Cleanup.delete(directory);
    }
  }

  /// Whether this verdict on the bug's [#spec] shows the bug.
  static boolean isWrong(KnownBug bug, Verdict verdict) {
    return probe(bug).wrong().isInstance(verdict);
  }

  /// Writes the spec that shows a bug to `directory`.
  static TlcSpec spec(KnownBug bug, Path directory) {
    String text =
        "---- MODULE Probe ----\nEXTENDS Naturals, Sequences\nVARIABLE x\n"
            + probe(bug).definitions()
            + "\n====\n";
    ChildProcess.write(directory, "Probe.tla", text);
    return new TlcSpec(directory.resolve("Probe.tla"), "SPECIFICATION Spec\nPROPERTY Claim\n");
  }

  private static Probe probe(KnownBug bug) {
    return switch (bug) {
      case LAZY_SEQUENCE ->
          new Probe(
              Verdict.Holds.class,
              UNCHANGING_SPEC + "Claim == [](Tail([[i \\in 1..2 |-> x] EXCEPT ![2] = 7])[1] = 0)");
      case LAZY_UPDATES ->
          new Probe(
              Verdict.Holds.class,
              """
              VARIABLE y
              Spec == /\\ x = [[s \\in SUBSET {1} |-> 0] EXCEPT ![{}] = [s \\in {{2}} |-> 5]]
                      /\\ y = [x EXCEPT ![{1}] = 6]
                      /\\ [][FALSE]_<<x, y>>
              Claim == [](y = y => {1} \\notin DOMAIN y)
              """);
      case FUNCTION_SETS ->
          new Probe(
              Verdict.Holds.class, UNCHANGING_SPEC + "Claim == []([{} -> {x}] # [{} -> {7}])");
      case PRIMED_LAMBDA ->
          new Probe(
              Verdict.Holds.class,
              """
              ---- MODULE Renamed ----
              VARIABLES u, y
              Can == ENABLED (u' = 1 /\\ y' = 2 /\\ SelectSeq(<<1>>, LAMBDA n : n = u') = <<>>)
              ====
              VARIABLE y
              Spec == x = 0 /\\ y = 0 /\\ [][UNCHANGED <<x, y>>]_<<x, y>>
              S == INSTANCE Renamed WITH u <- y, y <- x
              Claim == [](x = 0 => S!Can)
              """);
      case STRONG_FAIRNESS ->
          new Probe(
              Verdict.Holds.class,
              UNCHANGING_SPEC
                  + "Claim == []<>(x = 0) /\\ ((\\A i \\in 1..32 : SF_x(x' = i /\\ x = 7)) => <>(x = 1))");
      case CONSTANT_TEMPORAL ->
          new Probe(Verdict.TemporalViolated.class, UNCHANGING_SPEC + "Claim == FALSE ~> x = 1");
      case ALWAYS_IN_SPEC ->
          new Probe(
              Verdict.InvariantViolated.class,
              "Spec == x = 0 /\\ [][x' = 1]_x /\\ [](x = 0)\nClaim == [](x = 0)");
      case PRINTED_MERGE ->
          new Probe(
              Verdict.Holds.class,
              """
              INSTANCE TLC
              Spec == /\\ x = [second |-> 0, first |-> 0]
                      /\\ [][x' = [first |-> 9] @@ [second |-> 1] /\\ PrintT(x')]_x
              Claim == [](x.first < 5)
              """);
    };
  }
}
