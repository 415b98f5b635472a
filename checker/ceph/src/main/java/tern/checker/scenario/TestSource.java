package tern.checker.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import tern.ceph.codec.KernelReflection;
import tern.ceph.trace.describe.Participant;
import tern.ceph.trace.shrink.KernelViolation;
import tern.checker.engine.Path;
import tern.engine.text.Plain;
import tern.kernel.Assertion;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.KillPoint;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.cluster.Budget.Kind;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.session.Client;
import tern.support.Sha256;

/// Generates the source of a JUnit test class that replays traces with [Scenario]. The methods are
/// written first, and collect the imports and constants that they use; the class is then assembled
/// around them.
public final class TestSource {
  /// The comment of every generated class.
  private static final String MARK = "/// Written by `tern replay --as-test`.";

  /// The beginning of the last line, whose checksum shows whether the class has been edited.
  private static final String CHECKSUM =
      "// Tern replaces this file only while it is unedited. Checksum: ";

  private static final int CHECKSUM_BYTES = 8;

  /// A trace that becomes one test method.
  ///
  /// @param title the text of the method's doc comment
  /// @param shape the name of the model's shape, as passed to [Scenario#given(String)]
  /// @param model the model that supplies the budgets, repairs and kill points
  /// @param path the trace
  public record Case(String title, String shape, Model model, Path<Cluster, Event> path) {}

  /// The simple names of the classes that a generated test may import.
  private static final Set<String> TYPES =
      Set.of(
          "Assertion",
          "Client",
          "Dir",
          "Event",
          "Kind",
          "KillPoint",
          "Rank",
          "Repair",
          "Scenario",
          "Test");

  private record Constant(String type, String value) {}

  private final SortedMap<String, Constant> constants = new TreeMap<>();
  private final Set<String> imports = new TreeSet<>();
  private final Set<String> methodNames = new HashSet<>();
  private final StringBuilder methods = new StringBuilder();

  private TestSource() {}

  /// Whether `name` can be used for a generated test class. It must differ from the name of every
  /// class that the test may import.
  public static boolean isFree(String name) {
    return !TYPES.contains(name);
  }

  /// Whether a source still has the comment of a generated class.
  public static boolean isGenerated(String source) {
    return source.lines().anyMatch(MARK::equals);
  }

  /// Whether nobody has edited a generated source, apart from its line ends. Older releases wrote
  /// no checksum, so their source counts as unedited only if its `replacement` has the same class.
  public static boolean isUnedited(String source, String replacement) {
    var text = source.strip().replace("\r\n", "\n") + "\n";
    int end = text.lastIndexOf("\n" + CHECKSUM);
    return end < 0
        ? withChecksum(text).equals(replacement)
        : withChecksum(text.substring(0, end)).equals(text);
  }

  private static String withChecksum(String text) {
    byte[] digest = Sha256.create().digest(text.getBytes(UTF_8));
    return text + "\n" + CHECKSUM + HexFormat.of().formatHex(digest, 0, CHECKSUM_BYTES) + "\n";
  }

  /// Returns the source of a class with one test method for each trace. Each method expects the
  /// assertion failures and violations that its trace ends in.
  ///
  /// @param packageName the package of the class, or the empty string for the unnamed package
  /// @param name the simple name of the class
  public static String of(String packageName, String name, List<Case> cases) {
    var source = new TestSource();
    cases.forEach(source::addMethod);
    return withChecksum(source.text(packageName, name));
  }

  private String text(String packageName, String name) {
    imports.add("org.junit.jupiter.api.Test");
    if (!packageName.equals(Scenario.class.getPackageName())) {
      imports.add(Scenario.class.getName());
    }
    var text = new StringBuilder();
    if (!packageName.isEmpty()) {
      text.append("package ").append(packageName).append(";\n\n");
    }
    imports.forEach(type -> text.append("import ").append(type).append(";\n"));
    text.append("\n" + MARK + "\nfinal class ").append(name);
    text.append(" {\n");
    constants.forEach((constant, it) ->
        text.append("  private static final %s %s = ".formatted(it.type(), constant))
            .append(it.value())
            .append(";\n"));
    return text.append(methods).append("}\n").toString();
  }

  private void addMethod(Case trace) {
    var expectations = expectations(trace);
    methods.append("\n  /// ").append(JavaText.comment(trace.title()));
    methods.append(".\n  @Test\n  void ");
    methods.append(reserveMethodName(trace)).append("() {\n    Scenario.given(");
    methods.append(Plain.literal(trace.shape())).append(')');
    if (trace.model().reef()) {
      chainCall("onReef()");
    }
    for (var kind : Kind.values()) {
      int times = trace.model().bounds().left(kind);
      if (times > 0) {
        chainCall("allowing(%s.%s, %s)".formatted(importType(Kind.class), kind.name(), times));
      }
    }
    for (var point : trace.model().kills()) {
      chainCall("killingAt(%s.%s)".formatted(importType(KillPoint.class), point.name()));
    }
    for (var repair : trace.model().repairs()) {
      chainCall("repairedBy(%s.%s)".formatted(importType(Repair.class), repair.name()));
    }
    trace.path().steps().forEach(step -> chainCall("when(" + construction(step.event()) + ")"));
    expectations.forEach(this::chainCall);
    methods.append(";\n  }\n");
  }

  private void chainCall(String call) {
    methods.append("\n        .").append(call);
  }

  /// Adds an import for a type, and returns its simple name.
  private String importType(Class<?> type) {
    imports.add(type.getName().replace('$', '.'));
    return type.getSimpleName();
  }

  private String construction(Event event) {
    var type = event.getClass();
    return KernelReflection.parts(type).components().stream()
        .map(component -> argument(event, component))
        .collect(
            joining(
                ", ", "new %s.%s(".formatted(importType(Event.class), type.getSimpleName()), ")"));
  }

  private String argument(Event event, KernelReflection.Component component) {
    return switch (component.accessor().apply(event)) {
      case Rank rank -> rankConstant(rank);
      case Dir dir -> dirConstant(dir.path());
      case Client client -> clientConstant(client);
      case Integer number -> number.toString();
      case null, default ->
          throw new IllegalStateException("unsupported type of event parameter: " + component);
    };
  }

  private String rankConstant(Rank rank) {
    var number = Integer.toString(rank.number());
    return declareConstant("R" + number, importType(Rank.class), number);
  }

  private String clientConstant(Client client) {
    return declareConstant(client.name(), importType(Client.class), Plain.literal(client.name()));
  }

  private String dirConstant(String path) {
    var type = importType(Dir.class);
    return path.equals("/") ? type + ".ROOT" : declareConstant(path, type, Plain.literal(path));
  }

  /// Declares a constant in the generated class, unless it is already declared, and returns the
  /// constant's name.
  ///
  /// @param like the text from which the name is derived; for example, `/a/b` gives `A_B`
  private String declareConstant(String like, String type, String argument) {
    var constant = new Constant(type, "new %s(%s)".formatted(type, argument));
    var word = like.replaceFirst("^/", "").replaceAll("[^A-Za-z0-9]", "_").toUpperCase(Locale.ROOT);
    var name = word.matches("[A-Z].*") ? word : "N" + word;
    var free = name;
    for (int number = 2; isTakenByOther(free, constant); number++) {
      free = name + "_" + number;
    }
    constants.put(free, constant);
    return free;
  }

  private boolean isTakenByOther(String name, Constant constant) {
    return constants.containsKey(name) && !constant.equals(constants.get(name));
  }

  /// Returns the `then` calls for the end of a trace: one for each assertion failure and each
  /// violated property.
  private List<String> expectations(Case trace) {
    var expectations = new ArrayList<String>();
    for (var participant : Participant.all(trace.path().last())) {
      var assertion = participant.assertion(trace.path().last());
      if (assertion != null) {
        var who =
            participant.isClient()
                ? clientConstant(participant.asClient())
                : rankConstant(participant.asRank());
        expectations.add(
            "thenDies(%s, %s.%s)".formatted(who, importType(Assertion.class), assertion.name()));
      }
    }
    for (var violation : KernelViolation.at(trace.model(), trace.path())) {
      if (!(violation instanceof KernelViolation.Death)) {
        expectations.add("thenViolates(\"" + violation.name() + "\")");
      }
    }
    return expectations.isEmpty() ? List.of("thenNothingIsWrong()") : expectations;
  }

  /// Reserves and returns a name for a test method, such as `r1DiesOfHandleExportCancelUnknown`. A
  /// number is appended if the name is taken.
  private String reserveMethodName(Case trace) {
    var last = trace.path().last();
    var death =
        Participant.all(last).stream()
            .filter(participant -> participant.assertion(last) != null)
            .map(participant -> participant + "DiesOf" + participant.assertion(last))
            .findFirst();
    var violations = KernelViolation.at(trace.model(), trace.path());
    var name =
        death.orElseGet(() ->
            violations.isEmpty()
                ? "nothingIsWrong"
                : uncapitalized(violations.getFirst().name()) + "IsViolated");
    var free = name;
    for (int number = 2; methodNames.contains(free); number++) {
      free = name + number;
    }
    methodNames.add(free);
    return free;
  }

  private static String uncapitalized(String name) {
    return name.substring(0, 1).toLowerCase(Locale.ROOT) + name.substring(1);
  }
}
