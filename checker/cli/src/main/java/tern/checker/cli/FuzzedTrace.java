package tern.checker.cli;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import tern.checker.ceph.CephBinding;
import tern.checker.ceph.TestFile;
import tern.checker.fuzz.FaultyTarget;
import tern.checker.fuzz.Target;
import tern.checker.value.Str;
import tern.harness.OneLine;
import tern.harness.Paper;
import tern.tla.OutputFile;
import tern.tla.trace.TraceHead;
import tern.words.causality.Breach;
import tern.words.format.Account;
import tern.words.format.Diagram;
import tern.words.format.TraceFormat;
import tern.words.story.Story;
import tern.words.why.Ending;
import tern.words.why.Endings;

/// A trace that `fuzz` has found, in all its forms.
///
/// @param story its scenes
/// @param schedule the names of its steps
record FuzzedTrace(CephBinding chosen, Account account, Story story, List<String> schedule) {
  /// A schedule that violates `name`; `cause` removes that.
  static FuzzedTrace of(
      CephBinding model, Target target, String name, String cause, List<String> schedule) {
    var behaviour = target.behaviour(schedule);
    var otherwise = "After %d steps: %s".formatted(schedule.size(), OneLine.of(name));
    if (target instanceof FaultyTarget faulty && FaultyTarget.fault(schedule).isPresent()) {
      var ending = Endings.at(behaviour.last(), faulty.breaches(schedule), Endings.Repairs.NONE);
      return new FuzzedTrace(
          model,
          model.view(behaviour, ending.bad() ? ending : new Ending(false, otherwise)).account(),
          faulty.story(schedule),
          schedule);
    }
    var head = model.head();
    var violates = Breach.named(name).map(Breach::name).orElse(null);
    var chosen =
        new CephBinding(
            model.file(),
            model.config(),
            model.model(),
            new TraceHead(head.model(), head.protocol(), head.repairs(), head.set(), violates));
    var ending =
        Endings.of(
            chosen.model(),
            behaviour,
            violated -> Optional.of(cause).filter(it -> !it.isEmpty() && violated.equals(name)),
            otherwise);
    return new FuzzedTrace(
        chosen, chosen.view(behaviour, ending).account(), Story.of(behaviour), schedule);
  }

  /// Whether it has steps, and the spec knows them all.
  boolean isOfSpec() {
    return !schedule.isEmpty() && FaultyTarget.fault(schedule).isEmpty();
  }

  String diagram(Paper paper) {
    return Diagram.of(story, account.legend(), account.ending(), paper);
  }

  /// Writes its files but the page; returns the one that replays.
  Path write(Path directory, String name) {
    OutputFile.write(directory.resolve(name + ".txt"), diagram(Paper.PLAIN));
    if (!isOfSpec()) {
      var steps = directory.resolve(name + ".steps");
      OutputFile.write(steps, String.join("\n", schedule) + "\n");
      return steps;
    }
    var trace = directory.resolve(name + ".ndjson");
    OutputFile.write(trace, TraceFormat.NDJSON.text(account, "", Paper.PLAIN));
    if (chosen.config().constant("Shape") instanceof Str) {
      var camel =
          Pattern.compile("-+(.?)")
              .matcher("-" + name)
              .replaceAll(it -> it.group(1).toUpperCase(Locale.ROOT));
      var test = new TestFile(directory.resolve("Fuzz" + camel + "Test.java"));
      test.add(chosen, account.behaviour());
      test.write();
    }
    return trace;
  }
}
