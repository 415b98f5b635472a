package tern.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vavr.collection.Array;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import tern.kernel.invariant.Guarantee;
import tern.kernel.invariant.Invariants;
import tern.kernel.invariant.Property;
import tern.kernel.journal.Entry;
import tern.kernel.session.Call;

/// Tests that the spec and the kernel use the same names for actions, messages, assertions, kill
/// points and repairs.
final class SpecNamesTest {
  private static final Path SPEC = Path.of(System.getProperty("tern.home"), "spec");
  private static final Pattern DISJUNCT =
      Pattern.compile("\\\\/ (?:\\\\E [^:]*: )?(\\w+)(?:\\(([^)]*)\\))?");
  private static final Pattern LAST_NAME = Pattern.compile("\"(\\w+)\"$");

  private static String text(String module) {
    try {
      return Files.readString(SPEC.resolve(module + ".tla"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String allText() throws IOException {
    try (var files = Files.list(SPEC)) {
      var all = new StringBuilder();
      for (var file : files.filter(f -> f.toString().endsWith(".tla")).toList()) {
        all.append(Files.readString(file));
      }
      return all.toString();
    }
  }

  private static TreeSet<String> found(String pattern, String text) {
    return TreeSet.ofAll(Pattern.compile(pattern).matcher(text).results().map(r -> r.group(1)));
  }

  private static TreeSet<String> namesOf(Class<?> sealed) {
    return TreeSet.ofAll(Vector.of(sealed.getPermittedSubclasses()).map(Class::getSimpleName));
  }

  @Test
  void everyDisjunctOfNextIsAnEventWithTheSameParametersInTheSameOrder() throws IOException {
    var next = text("Migration").split("Protocol ==", 2)[1].split("Next ==", 2)[0];
    var disjuncts =
        Vector.ofAll(
            DISJUNCT
                .matcher(next)
                .results()
                .map(r -> r.group(1) + "(" + (r.group(2) == null ? "" : r.group(2)) + ")"));
    var events =
        Vector.of(Event.class.getDeclaredClasses())
            .filter(Class::isRecord)
            .map(type -> type.getSimpleName() + parameters(type));
    assertEquals(disjuncts.toSortedSet(), events.toSortedSet());
    var source = Path.of(System.getProperty("tern.home"), "kernel/src/main/java/tern/kernel");
    assertEquals(
        disjuncts.map(d -> d.substring(0, d.indexOf('('))),
        Vector.ofAll(
            Pattern.compile("\\n  record (\\w+)")
                .matcher(Files.readString(source.resolve("Event.java")))
                .results()
                .map(r -> r.group(1))));
  }

  private static String parameters(Class<?> type) {
    return Array.of(type.getRecordComponents())
        .map(component -> component.getName())
        .mkString("(", ", ", ")");
  }

  @Test
  void everyCheckOfTheSpecAndErrorOfItsReplayIsAnAssertionAndViceVersa() throws IOException {
    assertEquals(
        TreeSet.ofAll(lastNames("Check", allText()))
            .addAll(found("durableError = \"(\\w+)\"", allText()))
            .addAll(found("sessions = Put\\(@, [pr], \"([A-Z]\\w+)\"", allText())),
        TreeSet.of(Assertion.values()).filter(SpecNamesTest::isInForce).map(Assertion::name));
  }

  private static boolean isInForce(Assertion assertion) {
    try {
      return !Assertion.class.getField(assertion.name()).isAnnotationPresent(Deprecated.class);
    } catch (NoSuchFieldException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void theKillPointsHaveTheSameNamesAndNumbersInSpecAndKernel() throws IOException {
    var module = text("KillPoints");
    for (var role : KillPoint.Role.values()) {
      var list = role == KillPoint.Role.EXPORTER ? "ExportKillPoints" : "ImportKillPoints";
      var names = module.split(list + " ==", 2)[1].split(">>", 2)[0];
      assertEquals(
          Vector.ofAll(Pattern.compile("\"(\\w+)\"").matcher(names).results()).map(r -> r.group(1)),
          KillPoint.of(role).toVector().map(KillPoint::name));
    }
  }

  @Test
  void everyKillPointIsUsedInSpecAndKernel() throws IOException {
    var points = TreeSet.of(KillPoint.values()).map(KillPoint::name);
    assertEquals(points, TreeSet.ofAll(lastNames("KillAt", allText())));
    assertEquals(points, found("killAt\\(KillPoint\\.(\\w+)\\)", kernelText()));
  }

  private static String kernelText() throws IOException {
    var source = Path.of(System.getProperty("tern.home"), "kernel/src/main/java/tern/kernel");
    try (var files = Files.walk(source)) {
      var all = new StringBuilder();
      for (var file : files.filter(f -> f.toString().endsWith(".java")).toList()) {
        all.append(Files.readString(file));
      }
      return all.toString();
    }
  }

  /// Returns the last argument of every call of an operator, if that argument is a string literal.
  private static Vector<String> lastNames(String operator, String text) {
    return Vector.ofAll(Pattern.compile(operator + "\\(").matcher(text).results())
        .map(r -> text.substring(r.end(), closing(text, r.end())))
        .flatMap(arguments -> Vector.ofAll(LAST_NAME.matcher(arguments).results()))
        .map(r -> r.group(1));
  }

  /// Returns the index of the `)` that closes the parenthesis that is open at `from`.
  private static int closing(String text, int from) {
    int open = 1;
    int at = from;
    while (open > 0) {
      open += text.charAt(at) == '(' ? 1 : text.charAt(at) == ')' ? -1 : 0;
      at++;
    }
    return at - 1;
  }

  @Test
  void everyRepairOfTheSpecIsARepairAndViceVersa() throws IOException {
    var all = text("Repairing").split("AllRepairs ==", 2)[1];
    assertEquals(found("\"(\\w+)\"", all), TreeSet.of(Repair.values()).map(Repair::name));
  }

  @Test
  void theSpecAndTheKernelHaveTheSameGuarantees() {
    var names = Vector.of("OneOwner", "NoLostUpdate", "NoAbort", "NoHang");
    assertEquals(
        Vector.of(Guarantee.values()).map(it -> TreeSet.ofAll(it.properties())),
        names.map(SpecNamesTest::propertiesOf));
  }

  /// Returns the properties of a guarantee of the spec, with those of the guarantees that it names.
  private static TreeSet<String> propertiesOf(String guarantee) {
    var definition = text("Guarantees").split(guarantee + " ==\n", 2)[1].split("\n\n|\n=", 2)[0];
    return found("(\\w+)", definition)
        .flatMap(it -> it.matches(".*(Inv|Prop)") ? TreeSet.of(it) : propertiesOf(it));
  }

  /// A property that prevents a hang, an abort or a loss belongs to a guarantee, and not here.
  @Test
  void everyPropertyChecksAGuaranteeOrIsListedAsBookkeeping() {
    assertEquals(
        TreeSet.of(
            "BlacklistProp",
            "CacheTreeInv",
            "CapsInv",
            "ClientCapsInv",
            "DirAuthByPhaseInv",
            "FrozenUnpinnedInv",
            "LocksExclusiveInv",
            "QuietSubtreesInv",
            "ReferencesInv",
            "SessionsAgreeInv"),
        TreeSet.ofAll(Invariants.mustHold().map(Property::name))
            .filter(it -> Guarantee.of(it).isEmpty()));
  }

  /// Returns some modules and all that they extend, except for the standard modules.
  private static TreeSet<String> extended(String... modules) {
    var all = TreeSet.<String>empty();
    var pending = new ArrayDeque<>(List.of(modules));
    while (!pending.isEmpty()) {
      var module = pending.pop();
      if (!all.contains(module) && Files.exists(SPEC.resolve(module + ".tla"))) {
        all = all.add(module);
        found("(?m)^EXTENDS ((?:\\w+,\\s+)*\\w+)", text(module))
            .forEach(list -> pending.addAll(List.of(list.split(",\\s+", -1))));
      }
    }
    return all;
  }

  private static Vector<String> defined(String prefix) {
    var definition = Pattern.compile("(?m)^" + prefix + "(\\w+)(?:\\(.*\\))? ==(?! INSTANCE)");
    return extended("Liveness", "Refinement")
        .toVector()
        .flatMap(it -> definition.matcher(text(it)).results().map(r -> r.group(1)).toList());
  }

  @Test
  void noNameOfTheSpecHasTwoDefinitions() {
    var counts = defined("(?:LOCAL )?").groupBy(name -> name);
    assertEquals(TreeSet.empty(), TreeSet.ofAll(counts.filterValues(it -> it.size() > 1).keySet()));
  }

  /// Module `State` gives the reason. TLC evaluates the topologies and the initial state, and any
  /// constant without parameters, once and in full.
  @Test
  void everyFunctionThatAnActionConstructsIsPassedToTlcEval() {
    var lazy = Pattern.compile("(?<!TLCEval\\()\\[\\w+(, \\w+)* \\\\in ");
    var operators =
        extended("Migration")
            .removeAll(List.of("Migration", "Shapes"))
            .toVector()
            .map(module -> text(module).replaceAll("\\(\\*.*\\*\\)", ""))
            .flatMap(text -> List.of(text.split("\n(?=\\w)", -1)))
            .filter(definition -> definition.matches("(?s)(LOCAL )?\\w+\\(.*"));
    assertTrue(operators.size() > 500);
    assertEquals(Vector.empty(), operators.filter(it -> lazy.matcher(it).find()));
  }

  /// A user's module that extends the spec breaks if a name disappears, and may clash with a new
  /// one.
  @Test
  void theSpecExportsTheReleasedNames() throws IOException {
    var released = TreeSet.ofAll(Files.readAllLines(Path.of("src/test/resources/spec-names.txt")));
    var exported = TreeSet.ofAll(defined(""));
    assertEquals(TreeSet.empty(), released.removeAll(exported), "no longer exported");
    assertEquals(TreeSet.empty(), exported.removeAll(released), "newly exported");
  }

  @Test
  void everyTypeOfMessageOrCallKindOfContextAndKindOfEntryIsARecord() throws IOException {
    assertEquals(
        found("type \\|-> \"(\\w+)\"", text("MdsMessages")),
        namesOf(Message.class).addAll(calls()));
    assertEquals(
        found("kind \\|-> \"(\\w+)\"", allText()),
        namesOf(Context.class).addAll(namesOf(Entry.class)));
  }

  private static TreeSet<String> calls() {
    return TreeSet.ofAll(
        Vector.of(Call.class.getDeclaredClasses())
            .filter(Class::isRecord)
            .filter(Call.class::isAssignableFrom)
            .map(Class::getSimpleName));
  }

  @Test
  void theSpecAndTheKernelHaveTheSameEnvironmentActions() throws IOException {
    var environment = text("Migration").split("Environment ==", 2)[1].split("Failing ==", 2)[0];
    assertEquals(
        TreeSet.ofAll(DISJUNCT.matcher(environment).results().map(r -> r.group(1))),
        namesOf(Event.Environment.class));
  }

  @Test
  void everySpecNameThatAJavadocCitesExists() throws IOException {
    var words = found("(\\w+)", allText());
    var source = Path.of(System.getProperty("tern.home"), "kernel/src/main/java/tern/kernel");
    try (var files = Files.walk(source)) {
      for (var file : files.filter(f -> f.toString().endsWith(".java")).toList()) {
        var text = Files.readString(file).replaceAll("\n\\s*///\\s*", " ");
        var cited = String.join(" ", found("TLA\\+: ([^.;\n]*)", text));
        var names = found("\\b([A-Za-z]\\w+)", String.join(" ", found("`([^`]*)`", cited)));
        assertEquals(TreeSet.empty(), names.removeAll(words), file.getFileName().toString());
      }
    }
  }
}
