package tern.checker.cli;

import static java.util.stream.Collectors.joining;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tern.checker.binding.userclass.ClassBinding;
import tern.checker.cli.Topic.Heading;
import tern.checker.conform.SpecEvaluator;
import tern.tla.trace.TraceHeader;

/// A command that also accepts a TLA+ spec, `FILE.tla`, wherever it accepts a class.
abstract class ProtocolCommand extends BindingCommand {
  private static final List<String> OPTIONS = List.of("--config", "--library", "--tlc");

  @Topic(Heading.MODEL)
  @Option(
      names = "--config",
      paramLabel = "FILE.cfg",
      description =
          "For FILE.tla: take the constants, invariants and constraints from FILE.cfg (default: "
              + "the .cfg file beside the module).")
  private @Nullable Path config;

  @Topic(Heading.MODEL)
  @Option(
      names = "--library",
      paramLabel = "PATH",
      description =
          "For FILE.tla: also look for TLA+ modules in PATH, a directory or a jar; may be "
              + "repeated (default: only beside the module).")
  private List<Path> library = List.of();

  @Mixin private TlcOption tlc = new TlcOption();

  private final List<SpecEvaluator> opened = new ArrayList<>();

  @Override
  public Integer call() {
    try {
      return super.call();
    } finally {
      opened.forEach(SpecEvaluator::close);
    }
  }

  @Override
  boolean isClass(String word) {
    return word.endsWith(".tla") || super.isClass(word);
  }

  @Override
  ClassBinding load(String name, SortedMap<String, String> components) {
    if (!name.endsWith(".tla")) {
      refuseSpecOptions();
      return super.load(name, components);
    }
    prepareToLoad(name, "a TLA+ spec");
    refuse(it -> it.matches("--class-path|--symmetry|--spark"), "%s does not apply to a TLA+ spec");
    opened.forEach(SpecEvaluator::close); // each restarts if it is needed again
    opened.add(SpecEvaluator.of(Path.of(name), config, library, tlc.jar()).with(components));
    var options =
        spec.commandLine().getParseResult().matchedOptionsSet().stream()
            .filter(it -> OPTIONS.contains(it.longestName()))
            .flatMap(it ->
                it.originalStringValues().stream()
                    .map(value -> " " + it.longestName() + " " + TraceHeader.quoted(value)));
    return ClassBinding.ofSpec(name, opened.getLast(), components, options.collect(joining()));
  }

  @Override
  void refuseClassOptions() {
    refuseSpecOptions();
    super.refuseClassOptions();
  }

  private void refuseSpecOptions() {
    refuse(
        OPTIONS::contains, "%s applies only to a TLA+ spec; name FILE.tla, or remove the option");
  }
}
