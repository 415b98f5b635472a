package tern.engine.simulator;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Move;
import tern.engine.page.PageState;
import tern.engine.page.PageTrace;
import tern.engine.page.TraceFiles;
import tern.engine.report.ValueFormat;
import tern.engine.system.Subject;
import tern.engine.text.OneLine;
import tern.engine.trace.ReplayedRun;
import tern.harness.Property;
import tern.harness.Simulation;

/// Adapts a [Simulation] to the fuzzer's [Subject] interface.
public final class NamedStepsSubject<S extends Simulation> extends MutableSubject<S> {
  /// The node to which every step belongs, as a simulation declares no nodes.
  private static final int ONLY_NODE = 0;

  private final Supplier<S> start;
  private final Map<String, Choice> choices = new HashMap<>();

  /// The [outline][Simulation#outline] of the current state.
  private String lastOutline = "";

  /// The instance of the last walk, and the way in which that walk began.
  private @Nullable S lastInstance;

  private @Nullable Beginning lastBeginning;

  /// The enabled steps and the outline at the start of a walk.
  private record Beginning(List<Choice> enabled, String outline) {}

  public NamedStepsSubject(
      Supplier<S> start, List<Property<S>> invariants, SimulationContext context) {
    super(invariants, context);
    this.start = start;
  }

  @Override
  public void reset() {
    begin(start, /* prepare= */ () -> {});
    states().forEach(this::requireFresh);
  }

  /// Refuses an instance that goes on from its last walk. A factory may reset and return it.
  @SuppressWarnings("ReferenceEquality") // an equal instance is a new one
  private void requireFresh(S instance) {
    var enabled = IntStream.range(0, steps()).mapToObj(this::choice).toList();
    var beginning = new Beginning(enabled, lastOutline);
    if (instance == lastInstance && !beginning.equals(lastBeginning)) {
      throw new InvalidProtocolException(
          "the factory returns the simulation of the last walk again",
          "create a new one each time");
    }
    lastInstance = instance;
    lastBeginning = beginning;
  }

  @Override
  public void take(int step) {
    var name = choice(step).name();
    advance(() -> {
      instance().take(name);
      testInvariants();
    });
  }

  @Override
  List<Choice> listSteps(S current) {
    // The simulation's own order may come from a hash table.
    var names = current.enabled().stream().sorted().toList();
    for (int i = 1; i < names.size(); i++) {
      if (names.get(i).equals(names.get(i - 1))) {
        throw new InvalidProtocolException(
            "two enabled steps are called " + OneLine.name(names.get(i)),
            "give each a name of its own");
      }
    }
    return names.stream().map(this::choiceOf).toList();
  }

  private Choice choiceOf(String step) {
    int key = choices.size();
    return choices.computeIfAbsent(
        step,
        name ->
            new Choice(
                name,
                ValueFormat.ofAction(name),
                key,
                /* strand= */ key,
                ONLY_NODE,
                Move.FREE,
                /* owed= */ true));
  }

  @Override
  long summarise(S current) {
    lastOutline = current.outline();
    return lastOutline.hashCode();
  }

  @Override
  public Subject fork() {
    return new NamedStepsSubject<>(start, invariants, context);
  }

  /// Replays the named steps on a fresh simulation.
  public ReplayedRun<S, String> run(List<String> steps) {
    reset();
    var outlines = new ArrayList<>(List.of(lastOutline));
    for (int i = 0; i < steps.size(); i++) {
      take(require(steps, i));
      outlines.add(lastOutline);
    }
    return new ReplayedRun<>(
        steps.size(),
        steps,
        states(),
        () -> ReplayedRun.numbered(steps),
        conclusion -> TraceFiles.saveGraph("Simulation", () -> page(steps, outlines, conclusion)));
  }

  private static String page(List<String> steps, List<String> outlines, List<String> conclusion) {
    var states =
        outlines.stream()
            .map(it -> new PageState(List.of(Map.of("outline", ValueFormat.brief(it))), List.of()))
            .toList();
    var actions = new ArrayList<PageState.Action>();
    for (int i = 0; i < steps.size(); i++) {
      var caption =
          PageState.Caption.withoutMessage(steps.get(i), ONLY_NODE, PageState.Kind.PROTOCOL);
      actions.add(states.get(i).to(states.get(i + 1), caption, /* consumes= */ false));
    }
    return PageTrace.jsonOfSimulation(
        List.of("Simulation"), states.getFirst(), actions, conclusion);
  }
}
