package tern.checker.conform;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import tern.checker.tlc.TlcJar;
import tern.checker.tlc.TlcSpec;
import tern.checker.value.Value;
import tern.tla.config.AssignedConstants;
import tern.tla.config.ConfigFile;
import tern.tla.load.ApartFromClasses;
import tern.tla.load.SpecEvaluator;
import tern.tla.syntax.ParsedSpec;

/// A TLC process that serves one replay after another, and ends with this JVM. A start would cost
/// more than a whole replay, and lose the compiled code. The next replay may have other constants.
final class KeptTlc {
  private static final int MAX_IDLE = 4;

  /// The processes that no replay uses, of which the one used last comes first.
  private static final Deque<KeptTlc> IDLE = new ArrayDeque<>();

  static {
    // A process would end by itself, but leave its generated modules behind.
    Runtime.getRuntime().addShutdownHook(new Thread(KeptTlc::closeIdle, "kept-tlc"));
  }

  final SpecEvaluator spec;
  private final Key key;

  /// The modules, which need not be parsed again while they are in memory.
  @SuppressWarnings("UnusedVariable")
  private final ParsedSpec modules;

  private final Set<String> printed = new HashSet<>();
  private Map<String, Value> constants;

  /// All that two replays must have in common to share a process.
  ///
  /// @param entries the configuration, without the values that can change
  private record Key(
      Path module, List<String> texts, List<Path> library, TlcJar jar, String entries) {}

  private KeptTlc(Key key, ParsedSpec modules, ConfigFile config, Map<String, Value> constants) {
    this.key = key;
    this.modules = modules;
    this.constants = constants;
    this.spec = new SpecEvaluator(key.module(), config, key.library(), key.jar());
  }

  /// Runs a job with a process that has the comparison's spec and constants, and that no other job
  /// uses meanwhile.
  static <T> T use(SpecComparison<?, ?> comparison, TlcJar jar, Function<KeptTlc, T> job) {
    var module = comparison.module;
    var config = comparison.config;
    var modules = new ParsedSpec(module, comparison.library);
    var constants =
        mayHaveOverrides(comparison, jar) ? Map.<String, Value>of() : changeable(config);
    var blank = config;
    for (var name : constants.keySet()) {
      blank = blank.with(name, "0");
    }
    var key = new Key(module, modules.texts(), comparison.library, jar, blank.entries().toString());
    var tlc = take(key).orElseGet(() -> new KeptTlc(key, modules, config, constants));
    try {
      if (!tlc.constants.equals(constants)) {
        tlc.spec.change(config, constants);
        tlc.constants = constants;
      }
      return job.apply(tlc);
    } catch (RuntimeException e) {
      tlc.spec.close(); // it may have stopped half-way, and starts again if it is needed
      tlc.constants = constants;
      throw e;
    } finally {
      giveBack(tlc);
    }
  }

  /// Whether an operator may be defined in Java. A change of constants would lose its value.
  private static boolean mayHaveOverrides(SpecComparison<?, ?> comparison, TlcJar jar) {
    return !jar.isBundledVersion()
        || !TlcSpec.libraryJars(comparison.module, comparison.library).isEmpty()
        || ApartFromClasses.hasOverride(comparison.module.toAbsolutePath().resolveSibling(""))
        || comparison.library.stream().anyMatch(ApartFromClasses::hasOverride);
  }

  /// Returns the constants that a running TLC can change: those without model values, provided that
  /// the configuration has no substitution.
  private static Map<String, Value> changeable(ConfigFile config) {
    var assigned = new AssignedConstants(config);
    var values = new HashMap<String, Value>();
    if (config.assignments().stream().allMatch(it -> it.isLiteral() && it.sign().is("="))) {
      assigned.effective().stream()
          .filter(it -> it.names().isEmpty())
          .forEach(
              it -> assigned.value(it).ifPresent(value -> values.put(it.name().text(), value)));
    }
    return values;
  }

  private static synchronized Optional<KeptTlc> take(Key key) {
    var found = IDLE.stream().filter(it -> it.key.equals(key)).findFirst();
    found.ifPresent(IDLE::remove);
    return found;
  }

  private static synchronized void giveBack(KeptTlc tlc) {
    IDLE.addFirst(tlc);
    if (IDLE.size() > MAX_IDLE) {
      IDLE.removeLast().spec.close();
    }
  }

  private static synchronized void closeIdle() {
    IDLE.forEach(it -> it.spec.close());
  }

  /// Prints a line on standard error, unless an earlier replay of this spec has.
  void printOnce(String line) {
    if (printed.add(line)) {
      System.err.println(line);
    }
  }
}
