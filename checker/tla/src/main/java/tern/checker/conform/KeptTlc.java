package tern.checker.conform;

import java.nio.file.Files;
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
import tern.checker.value.Bool;
import tern.checker.value.Int;
import tern.checker.value.Value;
import tern.engine.text.Warning;
import tern.tla.config.AssignedConstants;
import tern.tla.config.ConfigFile;
import tern.tla.load.ApartFromClasses;
import tern.tla.load.SpecEvaluator;
import tern.tla.syntax.ParsedSpec;
import tern.tla.tlc.TlcJar;
import tern.tla.tlc.TlcSpec;

/// A TLC process that serves one replay after another, and ends with this JVM. A start would cost
/// more than a whole replay, and lose the compiled code. No result may depend on an earlier replay,
/// so the next one must have the same files, and its constants may differ only in integers and
/// booleans.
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
      Path module, ModuleTexts texts, List<Path> library, TlcJar jar, String entries) {}

  private KeptTlc(Key key, ConfigFile config, Map<String, Value> constants) {
    this.key = key;
    this.modules = new ParsedSpec(key.module(), key.library());
    this.constants = constants;
    this.spec = new SpecEvaluator(key.module(), config, key.library(), key.jar());
  }

  /// Runs a job with a process that has the comparison's spec and constants, and that no other job
  /// uses meanwhile.
  static <T> T use(SpecComparison<?, ?> comparison, TlcJar jar, Function<KeptTlc, T> job) {
    boolean mayBeKept = !mayHaveOverrides(comparison, jar);
    var config = comparison.config;
    var directories = comparison.library.stream().filter(Files::isDirectory).toList();
    var texts = ModuleTexts.of(comparison.module, directories);
    // TLC evaluates the definitions of an inner module in advance, and would keep their values.
    var constants = texts.hasInnerModule() ? Map.<String, Value>of() : changeable(config);
    var blank = config;
    for (var name : constants.keySet()) {
      blank = blank.with(name, "0");
    }
    var key =
        new Key(comparison.module, texts, comparison.library, jar, blank.entries().toString());
    var tlc = take(key).orElseGet(() -> new KeptTlc(key, config, constants));
    try {
      if (!tlc.constants.equals(constants)) {
        tlc.spec.change(config, constants);
        tlc.constants = constants;
      }
      return job.apply(tlc);
    } catch (RuntimeException | VirtualMachineError e) {
      mayBeKept = false; // it may have stopped half-way
      throw e;
    } finally {
      if (mayBeKept) {
        giveBack(tlc);
      } else {
        tlc.spec.close();
      }
    }
  }

  /// Whether an operator may be defined in a user's Java, which can read any file and keep any
  /// value.
  private static boolean mayHaveOverrides(SpecComparison<?, ?> comparison, TlcJar jar) {
    return !jar.isBundledVersion()
        || !TlcSpec.libraryJars(comparison.module, comparison.library).isEmpty()
        || ApartFromClasses.hasOverride(comparison.module.toAbsolutePath().resolveSibling(""))
        || comparison.library.stream().anyMatch(ApartFromClasses::hasOverride);
  }

  /// Returns the integers and booleans among the constants, provided that TLC needs no substitution
  /// for any constant. A string may not change, because TLC orders strings as it has first met
  /// them.
  private static Map<String, Value> changeable(ConfigFile config) {
    var assigned = new AssignedConstants(config);
    var values = new HashMap<String, Value>();
    if (config.assignments().stream().allMatch(it -> it.isLiteral() && it.sign().is("="))) {
      for (var it : assigned.effective()) {
        assigned
            .value(it)
            .filter(value -> value instanceof Int || value instanceof Bool)
            .ifPresent(value -> values.put(it.name().text(), value));
      }
    }
    return values;
  }

  /// Whether the process runs, and has raised no doubt, which would stay with it.
  private boolean isFitForMore() {
    return spec.isRunning() && spec.remarks().warnings().stream().noneMatch(Warning::isDoubt);
  }

  private static synchronized Optional<KeptTlc> take(Key key) {
    var unfit = IDLE.stream().filter(it -> !it.isFitForMore()).toList();
    unfit.forEach(it -> it.spec.close());
    IDLE.removeAll(unfit);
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

  /// Prints a line on standard error, unless an earlier replay with this process has.
  void printOnce(String line) {
    if (printed.add(line)) {
      System.err.println(line);
    }
  }
}
