package tern.cli.check;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tern.binding.Binding;
import tern.binding.user.UserPredicate;
import tern.ceph.CephBinding;
import tern.ceph.CephGoal;
import tern.ceph.model.claims.Established;
import tern.ceph.model.claims.Summary;
import tern.ceph.model.predicate.Situation;
import tern.checker.engine.Bounded;
import tern.cli.command.AppliesTo;
import tern.cli.command.AppliesTo.ProtocolKind;
import tern.cli.command.FormatOptions;
import tern.cli.command.KnownModels;
import tern.cli.command.ModelOptions;
import tern.cli.command.ProtocolCommand;
import tern.cli.command.Topic;
import tern.cli.command.Topic.Heading;
import tern.cli.command.WaitingOptions;
import tern.engine.text.OneLine;
import tern.engine.text.Plain;
import tern.engine.text.Text;
import tern.engine.text.Warning;
import tern.harness.Verdict;
import tern.support.OutputFile;
import tern.support.UserError;
import tools.jackson.databind.node.JsonNodeFactory;

/// The command `tern find`, which searches for a shortest trace to a state that satisfies a
/// predicate.
@Command(
    name = "find",
    description = {
      "Finds a shortest trace to a state that satisfies a predicate.",
      "Prints the trace as a sequence diagram.",
      "Exit code: 0 a trace was found; 1 no such state is reachable in the model; 2 bad input, or a limit cut the search short.",
    },
    footerHeading = "%nGrammar of predicates:%n%n",
    footer = {
      Situation.GRAMMAR,
      "Examples:",
      "  tern find cancel \"r0 exporting /a is WARNING and r1 importing /a is PREPPED\"",
      "  tern find cancel \"any aborted on HandleExportCancelUnknown\" --trace k1.ndjson",
      "  tern find cancel \"any aborted on ShutdownPassMigration\" --fewest-faults",
      "  tern find bystander \"r0 exporting /a is WARNING\" --waiting",
      "  tern find Lock.tla \"Contended and queue[1] = 2\"",
    })
public final class FindCommand extends ProtocolCommand {

  @Parameters(
      index = "0",
      paramLabel = "MODEL",
      completionCandidates = KnownModels.class,
      description =
          "A model name that 'tern models' lists, a .cfg file, a TLA+ spec FILE.tla, or the name of a Java class "
              + "that implements your own protocol.")
  private String name = "";

  @Parameters(
      index = "1..*",
      arity = "1..*",
      paramLabel = "PREDICATE",
      description =
          "The condition that the state must satisfy, written in the grammar below. For "
              + "FILE.tla: a state predicate of the spec, or comparisons of its variables and operators.")
  private List<String> predicate = List.of();

  @Topic(Heading.OUTPUT)
  @Option(
      names = "--trace",
      paramLabel = "FILE",
      description = "Also write the trace to FILE, as NDJSON (default: no file).")
  private @Nullable Path trace;

  @Topic(Heading.SEARCH)
  @AppliesTo(ProtocolKind.CEPH_MODEL)
  @Option(
      names = "--fewest-faults",
      description =
          "Find a trace with the fewest faults and external events, and print their number "
              + "(default: a trace with the fewest steps).")
  private boolean fewestFaults;

  @Mixin private WaitingOptions waiting = new WaitingOptions();
  @Mixin private ModelOptions models = new ModelOptions();
  @Mixin private FormatOptions formats = new FormatOptions();

  @Override
  protected Verdict run() {
    formats.check(json);
    OutputFile.checkAny(trace);
    waiting.check(formats, json);
    return find(bind(models, name), String.join(" ", predicate));
  }

  private <S, N, E> Verdict find(Binding<S, N, E> binding, String text) {
    var result = binding.identify(JsonNodeFactory.instance.objectNode());
    var goal = binding.situation(text);
    var notes = new ArrayList<String>();
    var search =
        fewestFaults
            ? binding.analysis().orElseThrow().findWithFewestFaults(goal, notes::add)
            : binding.find(goal);
    if (goal instanceof UserPredicate predicate) {
      var doubts = predicate.doubts(/* isReached= */ search.path().isPresent());
      Warning.notes(doubts).forEach(it -> err().println(Plain.of(it.line())));
    }
    var doubt = binding.warnings().stream().filter(Warning::isDoubt).findFirst();
    if (doubt.isPresent() && search.path().isEmpty()) {
      throw new UserError(
          Text.format("not found in %,d states, but %s", search.states(), doubt.get().text()));
    }
    for (var warning : binding.warnings()) {
      err().println(Plain.of(warning.asNote().line()));
      result.withArrayProperty("warnings").add(warning.text());
    }
    result.put("found", search.path().isPresent()).put("states", search.states());
    search.referee().ifPresent(it -> result.setAll(it.json()));
    if (!json) { // a trace has the standard output to itself
      var report = search.path().isEmpty() ? out() : err();
      search.referee().ifPresent(it -> it.lines().forEach(report::println));
    }
    notes.forEach(it -> result.put("faults", it));
    var established =
        binding instanceof CephBinding ceph && goal instanceof CephGoal tested
            ? List.of(ceph.searched(tested, search.aborts(), search.path().map(binding::behaviour)))
            : List.<Established>of();
    established.forEach(it -> it.addTo(result));
    if (search.path().isEmpty()) {
      boolean bounded = !Bounded.of(binding.system()).isEmpty();
      if (bounded) {
        result.put("bounded", true);
      }
      print(
          json
              ? result.toString()
              : Text.format(
                  "not reachable in %s: searched all %,d states%s",
                  binding.title(), search.states(), bounded ? " up to its bound" : ""));
      if (!json && !established.isEmpty()) {
        print(Summary.ofSearch(established, formats.paper().width()));
      }
      return Verdict.VIOLATED;
    }
    var path = search.path().get();
    var view = binding.explainPath(path, headline(path.length(), text), notes);
    if (trace != null) {
      OutputFile.write(trace, view.storedIn(trace).ndjson());
    }
    if (waiting.wanted()) {
      waiting.print(binding, binding.behaviour(path), formats, json, out());
    } else if (json) {
      result.put("steps", view.length()).putArray("trace").addAll(view.steps());
      print(result.toString());
    } else {
      formats.print(view, out());
    }
    return Verdict.PASSED;
  }

  private static String headline(int steps, String situation) {
    return "Found, %s from the start: %s"
        .formatted(Text.count(steps, "step"), OneLine.of(situation));
  }
}
