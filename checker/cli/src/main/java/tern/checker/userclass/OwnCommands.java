package tern.checker.userclass;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.ExecutionException;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;
import tern.tla.TextFiles;
import tern.tla.UserError;

/// Where a command line leaves Ceph's protocol: if the model that it names is a class, the command
/// is this package's.
public final class OwnCommands {
  static final String SPEC = "--spec";

  static final String CLASS_PATH = "--class-path";
  static final String VARIABLE = "TERN_CLASS_PATH";
  private static final String SET = "--set";
  private static final Set<String> ALWAYS = Set.of(CLASS_PATH, SET, "--debug");
  private static final Pattern HEAD = Pattern.compile("\"model\"\\s*:\\s*\"([^\"]++)\"");
  private static final int LONGEST_HEAD = 10_000;

  /// What a command does with a class, and its options that make sense then.
  private record Command(ToIntFunction<Request> work, String example, Set<String> options) {}

  private static final String EXAMPLE =
      " org.example.Commit --class-path target/classes --set managers=3";

  private static final Map<String, Command> COMMANDS =
      Map.of(
          "fuzz",
          new Command(
              Fuzzing::fuzz,
              EXAMPLE,
              Set.of(
                  "--json",
                  "--time",
                  "--events",
                  "--random-seed",
                  "--threads",
                  "--steps",
                  "--scheduler",
                  "--until",
                  "--corpus",
                  "--network",
                  "--output")));

  private OwnCommands() {}

  /// Adds the options for classes to the commands, and takes over those that name one.
  public static CommandLine addTo(CommandLine tern) {
    tern.getSubcommands()
        .forEach((name, subcommand) -> {
          var spec = subcommand.getCommandSpec();
          var command = COMMANDS.get(name);
          if (command == null) {
            return;
          }
          spec.addOption(
              OptionSpec.builder(CLASS_PATH)
                  .paramLabel("PATH")
                  .type(String.class)
                  .hidden(command == null)
                  .description(
                      "Where the class is that is named as the model: directories and jars; by default, $"
                          + VARIABLE
                          + " or the working directory.")
                  .build());
          if (command != null) {
            var footer = Stream.of(spec.usageMessage().footer());
            var example = Stream.of("  tern " + name + command.example());
            spec.usageMessage().footer(Stream.concat(footer, example).toArray(String[]::new));
          }
          if (command != null && command.options().contains(SPEC)) {
            spec.addOption(
                OptionSpec.builder(SPEC)
                    .paramLabel("FILE.tla")
                    .type(Path.class)
                    .description(
                        "The TLA+ module of a class; by default, the one of the same name.")
                    .build());
          }
        });
    return tern.setExecutionStrategy(OwnCommands::execute);
  }

  private static int execute(ParseResult line) {
    var options = line.subcommand();
    if (options == null
        || options.isUsageHelpRequested()
        || !COMMANDS.containsKey(options.commandSpec().name())) {
      return new RunLast().execute(line);
    }
    try {
      var name = named(options);
      if (name.isPresent()) {
        return run(name.get(), options);
      }
      for (var option : List.of(CLASS_PATH, SPEC)) {
        if (options.hasMatchedOption(option)) {
          throw new UserError(
              option + " goes with the name of a class, such as org.example.Commit");
        }
      }
    } catch (RuntimeException e) {
      throw new ExecutionException(options.commandSpec().commandLine(), "", e);
    }
    return new RunLast().execute(line);
  }

  /// The class that a command line names as its model, or that a trace does.
  private static Optional<String> named(ParseResult options) {
    if (options.hasMatchedOption("--model")) {
      String model = options.matchedOptionValue("--model", "");
      return Optional.of(model).filter(word -> isClass(word, options));
    }
    for (var positional : options.matchedPositionals()) {
      var words = positional.originalStringValues();
      var names =
          switch (positional.paramLabel()) {
            case "PREDICATE" -> Stream.<String>empty();
            case "FILE" -> words.stream().flatMap(file -> head(file).stream());
            default -> words.stream();
          };
      var found = names.filter(word -> isClass(word, options)).findFirst();
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  /// A class without a package looks like a model: it has to be said where classes are.
  static boolean isClass(String word, ParseResult options) {
    boolean expected =
        options.hasMatchedOption(CLASS_PATH)
            || (System.getenv(VARIABLE) != null && word.matches("\\p{Lu}.*"));
    return ClassPath.isClassName(word, expected);
  }

  /// The model that the head of a trace in Tern's own format names. What is no regular file, such
  /// as a pipe, can be read only once.
  private static Optional<String> head(String file) {
    if (!Files.isRegularFile(Path.of(file))) {
      return Optional.empty();
    }
    try (var bytes = Files.newInputStream(Path.of(file))) {
      var model = HEAD.matcher(TextFiles.decode(bytes.readNBytes(LONGEST_HEAD)));
      return model.find() ? Optional.of(model.group(1)) : Optional.empty();
    } catch (IOException _) {
      return Optional.empty(); // the command itself says why
    }
  }

  private static int run(String name, ParseResult options) {
    var word = options.commandSpec().name();
    var command = COMMANDS.get(word);
    if (command == null) {
      throw new UserError(
          "%s is a class, and %s is for models of Ceph's protocol; for classes there are %s"
              .formatted(name, word, String.join(", ", new TreeSet<>(COMMANDS.keySet()))));
    }
    for (var option : options.matchedOptions()) {
      var given = option.longestName();
      if (!ALWAYS.contains(given) && !command.options().contains(given)) {
        var known = new TreeSet<>(command.options());
        known.addAll(List.of(CLASS_PATH, SET));
        throw new UserError(
            "%s is for models of Ceph's protocol, and %s is a class: with one, %s takes %s"
                .formatted(given, name, word, String.join(", ", known)));
      }
    }
    return UserCodeErrors.guard(
        () -> name, () -> command.work().applyAsInt(new Request(name, options)));
  }
}
