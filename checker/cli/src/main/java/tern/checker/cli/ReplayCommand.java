package tern.checker.cli;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tern.checker.ceph.CephBinding;
import tern.checker.ceph.TestFile;
import tern.checker.liveness.TraceEnding;
import tern.checker.page.Browser;
import tern.checker.page.PageHint;
import tern.checker.value.Difference;
import tern.checker.value.Value;
import tern.harness.Plain;
import tern.tla.UserError;
import tern.tla.trace.Behaviour;
import tern.tla.trace.Replay;
import tern.tla.trace.Trace;
import tern.words.causality.Breach;
import tern.words.format.Account;
import tern.words.format.TraceFile;
import tern.words.story.KernelMachine;
import tern.words.why.Ending;
import tools.jackson.databind.json.JsonMapper;

/// `tern replay`: traces against the kernel.
@Command(
    name = "replay",
    description = {
      "Replays traces step by step on the kernel, and shows the first difference.",
      "Reads Tern's NDJSON, ITF, and the text of TLC.",
      "Exit code: 0 every step is the kernel's, 1 one is not, 2 bad input.",
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  tern replay cancel.ndjson",
      "  tern replay --model cancel --protocol sound tlc.out",
      "  tern replay cancel.ndjson --as-test src/test/java/org/example/CancelTest.java",
    })
final class ReplayCommand extends Subcommand {
  private static final JsonMapper JSON = JsonMapper.builder().build();
  private static final int MOST = 20;

  @Parameters(arity = "1..*", paramLabel = "FILE", description = "The traces.")
  private List<Path> files = List.of();

  @Option(
      names = "--model",
      paramLabel = "MODEL",
      description = "The model of traces that do not name it.")
  private @Nullable String model;

  @Option(
      names = "--as-test",
      paramLabel = "FILE.java",
      description =
          "Write the traces as a JUnit test, too: it replays the events on the kernel and expects the same"
              + " end. It needs the classes of Tern only, no model file.")
  private @Nullable Path test;

  @Option(names = "--json", description = "Print one JSON object for each file.")
  private boolean json;

  @Mixin private ModelOptions models = new ModelOptions();
  @Mixin private FormatOptions formats = new FormatOptions();

  @Override
  boolean run() {
    formats.check();
    if (files.size() > 1) {
      formats.checkTable("name one file");
    } else if (json) {
      formats.checkJson();
    }
    var written = test == null ? null : new TestFile(test);
    int agreeing = 0;
    for (var file : files) {
      agreeing += replay(file, written) ? 1 : 0;
    }
    if (written != null && agreeing == files.size()) {
      written.write();
    }
    if (files.size() > 1 && !json) {
      out().println(agreeing + " of " + files.size() + " traces are the kernel's");
    }
    return agreeing == files.size();
  }

  private boolean replay(Path file, @Nullable TestFile written) {
    var trace = TraceFile.read(file);
    var name = model != null ? model : trace.head().model();
    if (name == null) {
      throw new UserError(file + " does not say of which model it is: add --model MODEL");
    }
    var chosen = models.chooseAsWritten(name, trace);
    var outcome = Replay.run(trace, new KernelMachine(chosen.model()));
    if (outcome instanceof Replay.Agreement(var behaviour)) {
      chosen.requireViolation(trace, behaviour);
    }
    if (json) {
      printJson(trace, chosen, outcome);
    } else if (formats.forReader()) {
      print(trace, chosen, outcome);
      if (files.size() == 1
          && Browser.isWatched()
          && account(trace, chosen, outcome).ending().bad()) {
        PageHint.again(spec);
      }
    } else {
      formats.print(account(trace, chosen, outcome), out());
    }
    if (written != null && outcome instanceof Replay.Agreement(var behaviour)) {
      requireEnd(file, chosen, behaviour);
      written.add(chosen, behaviour);
    }
    return outcome instanceof Replay.Agreement;
  }

  /// The steps that are the kernel's, and how they end.
  private static Account account(Trace trace, CephBinding chosen, Replay.Outcome outcome) {
    var behaviour = outcome.behaviour().withoutStuttering();
    return chosen.account(
        behaviour,
        outcome instanceof Replay.Divergence divergence
            ? Ending.of(trace, divergence)
            : new TraceEnding(chosen.model(), Set.of(), chosen.repairs()).of(behaviour));
  }

  /// A test ends with a state, and can say what is wrong there, but not what is repeated for ever.
  static void requireEnd(Path file, CephBinding chosen, Behaviour behaviour) {
    var path = KernelMachine.path(behaviour.withoutStuttering());
    if (behaviour.repeated().isPresent() && Breach.at(chosen.model(), path).isEmpty()) {
      throw new UserError(
          file
              + " tells what is repeated for ever, which no test can wait for: --as-test takes"
              + " traces that end");
    }
  }

  private void print(Trace trace, CephBinding chosen, Replay.Outcome outcome) {
    switch (outcome) {
      case Replay.Agreement(var behaviour) ->
          print(
              Plain.of(
                  "%s: %s (%s), %d steps, all of them the kernel's%s"
                      .formatted(
                          trace.file(),
                          chosen.file().name(),
                          chosen.protocol(),
                          behaviour.moves().size(),
                          repeated(behaviour))));
      case Replay.Divergence divergence -> {
        print(
            Plain.of(
                "%s:%d: %s (%s), step %d: %s"
                    .formatted(
                        trace.file(),
                        divergence.line(),
                        chosen.file().name(),
                        chosen.protocol(),
                        divergence.step(),
                        divergence.what())));
        var differences = divergence.differences();
        differences.stream().limit(MOST).forEach(this::print);
        if (differences.size() > MOST) {
          out().println("  ... and " + (differences.size() - MOST) + " more");
        }
      }
    }
  }

  static String repeated(Behaviour behaviour) {
    if (behaviour.repeated().isEmpty()) {
      return "";
    }
    int steps = behaviour.repeated().getAsInt();
    return steps == 0
        ? "; then nothing happens any more"
        : "; steps %d to %d are repeated for ever"
            .formatted(behaviour.stem() + 1, behaviour.moves().size());
  }

  private void print(Difference difference) {
    print(
        Plain.of(
            "  %s: expected %s, got %s"
                .formatted(
                    difference.path().isEmpty() ? "the state" : difference.path(),
                    text(difference.left()),
                    text(difference.right()))));
  }

  private static String text(@Nullable Value value) {
    return value == null ? "nothing" : value.toString();
  }

  private void printJson(Trace trace, CephBinding chosen, Replay.Outcome outcome) {
    var object =
        JSON.createObjectNode()
            .put("file", trace.file())
            .put("model", chosen.file().name())
            .put("protocol", chosen.protocol())
            .put("agrees", outcome instanceof Replay.Agreement)
            .put("steps", outcome.behaviour().moves().size());
    outcome.behaviour().repeated().ifPresent(steps -> object.put("repeated", steps));
    if (outcome instanceof Replay.Divergence divergence) {
      object
          .put("line", divergence.line())
          .put("step", divergence.step())
          .put("what", divergence.what());
      var differences = object.putArray("differences");
      for (var difference : divergence.differences()) {
        differences
            .addObject()
            .put("path", difference.path())
            .put("expected", text(difference.left()))
            .put("got", text(difference.right()));
      }
    }
    out().println(object);
  }
}
