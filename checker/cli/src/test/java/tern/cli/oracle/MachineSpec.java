package tern.cli.oracle;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import tern.cli.oracle.Machine.Action;
import tern.cli.oracle.Machine.Box;
import tern.support.Cleanup;

/// A [Machine] as a TLA+ spec in a random style, in a temporary directory. The variable `at` is the
/// number of the state, and `box` its [Box].
public final class MachineSpec implements AutoCloseable {
  private static final String HEAD = "EXTENDS Integers, TLC\nVARIABLES at, box\n";
  private static final String VARS = "vars == <<at, box>>\n";

  private final Machine machine;
  private final RandomGenerator random;
  private final Path directory = Cleanup.temporaryDirectory();
  private final Set<Action> lists = EnumSet.noneOf(Action.class);
  private final Map<Action, ActionStyle> styles = new EnumMap<>(Action.class);

  /// The substitutions that every configuration needs.
  private final List<String> replacements = new ArrayList<>();

  private final StringBuilder text = new StringBuilder();

  /// Writes the spec's modules. The root module defines `Init`, `Next` and `vars`.
  ///
  /// @param definitions further definitions for the root module
  public MachineSpec(Machine machine, RandomGenerator random, String definitions)
      throws IOException {
    this.machine = machine;
    this.random = random;
    int layout = random.nextInt(8);
    machine.actions().forEach(it -> styles.put(it, style(it, /* hasInstance= */ layout < 4)));
    var core = core();
    var vars = VARS + "Init == C!Init\n";
    var root =
        switch (layout) {
          case 0 -> "INSTANCE Core\n" + VARS + next("");
          case 1 -> "C == INSTANCE Core\n" + vars + next("C!");
          case 2 -> "C == INSTANCE Core\n" + vars + wrappers() + next("");
          case 3 -> {
            core += next("");
            yield "C == INSTANCE Core\n" + vars + "Next == C!Next\n";
          }
          default -> core + next("");
        };
    if (root.contains("INSTANCE")) {
      write("Core", core);
    }
    write("Root", root + forgottenAction() + definitions);
  }

  public Path module() {
    return directory.resolve("Root.tla");
  }

  /// Writes the configuration.
  public MachineSpec configure(String config) throws IOException {
    var whole =
        replacements.stream().map(it -> "CONSTANT " + it + "\n").collect(joining()) + config;
    Files.writeString(directory.resolve("Root.cfg"), whole);
    text.append(whole);
    return this;
  }

  /// Whether the configuration replaces an action, which it cannot do inside an instance.
  public boolean replacesActions() {
    return !replacements.isEmpty();
  }

  /// Writes the spec in another form, with its configuration, and returns the new root module.
  public Path inForm(SpecForm form, boolean usesSpecification) throws IOException {
    Files.writeString(
        directory.resolve("Middle.tla"), "---- MODULE Middle ----\n" + SpecForm.MIDDLE + "====\n");
    Files.writeString(directory.resolve("Top.cfg"), form.config(usesSpecification));
    return Files.writeString(
        directory.resolve("Top.tla"), "---- MODULE Top ----\n" + form.text + "====\n");
  }

  ActionStyle style(Action action) {
    return Objects.requireNonNull(styles.get(action));
  }

  private ActionStyle style(Action action, boolean hasInstance) {
    boolean delegates =
        machine.delegations().stream()
            .anyMatch(it -> it.action() == action || it.target() == action);
    var suitable =
        Stream.of(ActionStyle.values())
            .filter(it -> it.suits(action) && !(delegates && it.changesParameters()))
            .filter(it -> !hasInstance || it != ActionStyle.REPLACED)
            .toList();
    return random.nextInt(4) == 0 ? ActionStyle.PLAIN : Machine.pick(suitable, random);
  }

  /// Whether Tern must name the steps of an action after it.
  boolean namesItsSteps(Action action) {
    return !lists.contains(action);
  }

  private void write(String name, String body) throws IOException {
    var module = "---- MODULE %s ----\n%s%s====\n".formatted(name, HEAD, body);
    Files.writeString(directory.resolve(name + ".tla"), module);
    text.append(module);
  }

  private String core() {
    var boxes = machine.boxes().stream().map(MachineSpec::box).collect(joining(", "));
    var lines = new ArrayList<String>();
    lines.add("LOCAL " + VARS + "Boxes == <<" + boxes + ">>");
    lines.add("Init == at = 0 /\\ box = Boxes[1]");
    lines.add("Go(t) == at' = t /\\ box' = Boxes[t + 1]\n" + ActionText.HELPERS);
    for (var action : machine.actions()) {
      var printed = new ActionText(machine, action, style(action), random);
      lines.add(printed.definition());
      if (printed.onlyListsCalls()) {
        lists.add(action);
      }
      if (style(action) == ActionStyle.REPLACED) {
        replacements.add(action + " <- MC" + action);
      }
    }
    return String.join("\n", lines) + "\n";
  }

  /// Defines an action that the machine lacks and `Next` does not call, or a query of that name.
  private String forgottenAction() {
    var body = random.nextBoolean() || !forgotten().hasInput ? "at' = at" : "at = x";
    return ActionText.call(forgotten().name(), forgotten()) + " == " + body + "\n";
  }

  /// Returns the action that is defined although `Next` does not call it.
  Action forgotten() {
    return EnumSet.complementOf(EnumSet.copyOf(machine.actions())).iterator().next();
  }

  private String wrappers() {
    return machine.actions().stream()
        .map(it -> style(it).head(it.name(), it))
        .map(head -> head + " == C!" + head.replace("F(_)", "F") + "\n")
        .collect(joining());
  }

  /// Returns `Next`, with any operators that group its actions.
  private String next(String prefix) {
    var groups = new StringBuilder(ActionStyle.OPERATORS);
    var disjuncts = new ArrayList<String>();
    var shared = new ArrayList<String>();
    var grouped = new ArrayList<String>();
    for (var action : machine.actions()) {
      var call = style(action).call(prefix + action, action);
      var withResult =
          action.hasResult ? "(\\E r \\in %s : %s)".formatted(values(random), call) : call;
      switch (random.nextInt(5)) {
        case 0 -> (style(action).needsInput(action) ? shared : disjuncts).add(withResult);
        case 1 -> grouped.add(withInput(action, withResult));
        case 2 -> grouped.add(withInput(action, "(at >= 0 /\\ " + withResult + ")"));
        default -> disjuncts.add(withInput(action, withResult));
      }
    }
    if (!shared.isEmpty()) {
      disjuncts.add("(\\E x \\in %s : %s)".formatted(values(random), String.join(" \\/ ", shared)));
    }
    if (!grouped.isEmpty()) {
      groups.append("Others == ").append(String.join(" \\/ ", grouped)).append("\n");
      disjuncts.add("Others");
      // A group that shares an action with another one counts as an action.
      lists.addAll(
          machine.delegations().isEmpty() && grouped.size() > 1 ? List.of() : machine.actions());
    }
    if (!replacements.isEmpty()) {
      groups.append("Gone == at' = 9 /\\ box' = box\nNever == FALSE\n");
      replacements.add("Gone <- Never");
      disjuncts.add("Gone");
    }
    if (random.nextInt(3) == 0) {
      disjuncts.add(
          Machine.pick(List.of("UNCHANGED vars", "(at = 1 /\\ UNCHANGED <<at, box>>)"), random));
    }
    var choice = String.join(" \\/ ", disjuncts);
    return groups
        + "Next == "
        + (random.nextInt(4) == 0 ? "at >= 0 /\\ (" + choice + ")" : choice)
        + "\n";
  }

  private String withInput(Action action, String formula) {
    return style(action).needsInput(action)
        ? "(\\E x \\in %s : %s)".formatted(values(random), formula)
        : formula;
  }

  /// Returns the set of inputs or results, which TLC cannot split at if it depends on the state.
  static String values(RandomGenerator random) {
    return random.nextInt(3) == 0 ? "{v \\in 1..2 : at >= 0}" : "1..2";
  }

  private static String box(Box box) {
    var slots =
        box.slots().entrySet().stream()
            .map(it -> "\"%s\" :> %s".formatted(it.getKey(), it.getValue()));
    return "[tags |-> %s, slots |-> %s, trail |-> <<%s>>]"
        .formatted(
            set(box.tags()),
            box.slots().isEmpty() ? "<<>>" : slots.collect(joining(" @@ ")),
            box.trail().stream().map(String::valueOf).collect(joining(", ")));
  }

  public static String set(Collection<Integer> numbers) {
    return numbers.stream().map(String::valueOf).collect(joining(", ", "{", "}"));
  }

  /// Returns the text of the spec's files.
  @Override
  public String toString() {
    return text.toString();
  }

  @Override
  public void close() {
    Cleanup.delete(directory);
  }
}
