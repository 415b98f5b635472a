package tern.binding.user;

import java.util.ArrayList;
import java.util.List;
import tern.binding.Detail;
import tern.binding.TraceView;
import tern.binding.spec.SpecMachine;
import tern.checker.engine.Path;
import tern.checker.engine.Step;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.TraceStep;
import tern.checker.value.SpecState;
import tern.engine.report.TraceEnd;
import tern.engine.text.Plain;
import tern.engine.text.Text;
import tern.harness.Violation;
import tern.tla.tlc.Behaviour;

/// TLC's counterexample to a `PROPERTY` of a spec, with the steps named as in the search.
record SpecCounterexample(Violation<Object, Object> violation, TraceView view) {
  static SpecCounterexample of(SpecBinding binding, String property, Behaviour behaviour) {
    var machine = binding.machine();
    var tlcSteps = new ArrayList<>(behaviour.steps());
    var loop = behaviour.loop();
    if (loop != null && !loop.action().equals(ActionCall.STUTTER)) {
      tlcSteps.add(new TraceStep(loop.action(), tlcSteps.get(loop.backTo()).state()));
    }
    var steps = new ArrayList<Step<Object, Object>>();
    boolean withinConstraints = true; // false if a constraint cuts off a step
    for (int i = 1; i < tlcSteps.size(); i++) {
      var next = new SpecState(tlcSteps.get(i).state());
      var own =
          machine.steps(new SpecState(tlcSteps.get(i - 1).state())).stream()
              .filter(it -> it.next().equals(next))
              .findFirst();
      withinConstraints &= own.isPresent();
      steps.add(
          new Step<>(
              own.map(Step::event).orElse(SpecMachine.call(tlcSteps.get(i).action())), next));
    }
    var whole = new Path<Object, Object>(new SpecState(tlcSteps.getFirst().state()), steps);
    int stem = loop == null ? steps.size() : loop.backTo();
    var end = loop == null ? new TraceEnd.Finite() : TraceEnd.forever(steps.size() - stem);
    var verdict = "✗ " + Plain.of(property + " does not hold " + place(end, stem));
    var view =
        withinConstraints
            ? UserTrace.violating(binding, whole, end, List.of(verdict))
            : ForeignTrace.recorded(binding.simpleName(), whole, end, List.of(verdict));
    return new SpecCounterexample(
        new Violation<>(
            property,
            verdict,
            new Path<>(whole.initial(), steps.subList(0, stem)),
            steps.subList(stem, steps.size()),
            paper -> view.diagram(paper, Detail.BRIEF)),
        view);
  }

  private static String place(TraceEnd end, int stem) {
    var after = "after " + Text.count(stem, "step");
    return switch (end) {
      case TraceEnd.Finite _, TraceEnd.Disputed _ -> after;
      case TraceEnd.Stays _ -> "if the behaviour stops " + after;
      case TraceEnd.Repeats(int steps) ->
          "in a loop of %s, %s".formatted(Text.count(steps, "step"), after);
    };
  }
}
