package tern.cli.command;

import static java.util.stream.Collectors.joining;

import java.util.List;
import picocli.CommandLine.Option;
import tern.binding.Binding;
import tern.cli.command.Topic.Heading;
import tern.engine.text.Shell;
import tern.engine.verdict.Skips;

/// The option `--skip`.
public final class SkipOption {
  @Topic(Heading.SEARCH)
  @Option(
      names = "--skip",
      paramLabel = "NAME",
      description =
          "Do not check the property NAME, or accept the doubt NAME; may be repeated. A result that "
              + "is not decided gives the name (default: check everything).")
  private List<String> names = List.of();

  /// Returns the skips for a protocol.
  public Skips of(Binding<?, ?, ?> binding) {
    return Skips.of(names).knowing(binding.otherProperties());
  }

  /// Returns the words that repeat the option on a command line, each after a space.
  public String words() {
    return names.stream()
        .sorted()
        .distinct()
        .map(it -> " --skip " + Shell.quoted(it))
        .collect(joining());
  }
}
