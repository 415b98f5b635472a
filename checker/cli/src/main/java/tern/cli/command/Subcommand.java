package tern.cli.command;

import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Spec;
import tern.binding.Detail;
import tern.engine.text.OneLine;
import tern.engine.verdict.Judgement;
import tern.harness.Verdict;
import tern.support.UserError;

/// A command of `tern`, with its output streams and the options that the user gave.
@Command(footerHeading = "%nExamples:%n")
public abstract class Subcommand implements Callable<Integer> {
  /// The default number of threads.
  public static final int CORES = Runtime.getRuntime().availableProcessors();

  /// The options that no command refuses.
  private static final List<String> ALWAYS_ALLOWED = List.of("--debug", "--verbose");

  @Spec public CommandSpec spec;

  /// Runs the command, and returns the answer to its own question, which decides the exit code.
  ///
  /// @throws UserError if the input is bad
  protected abstract Verdict run();

  /// Returns the verdict of a result that has been printed. If it is not decided, also prints the
  /// reason on standard error.
  public Verdict conclude(Judgement judgement) {
    if (judgement.verdict() == Verdict.NOT_DECIDED) {
      out().flush();
      note(OneLine.of(judgement.reasonOfCommand()));
    }
    return judgement.verdict();
  }

  @Override
  public Integer call() {
    try {
      return switch (run()) {
        case PASSED -> ExitCodes.PASSED;
        case VIOLATED -> ExitCodes.VIOLATED;
        case NOT_DECIDED -> ExitCodes.NOT_DECIDED;
      };
    } finally {
      out().flush();
      for (var mixin : spec.mixins().values()) {
        if (mixin.userObject() instanceof ModelOptions models) {
          models.close();
        }
      }
    }
  }

  public PrintWriter out() {
    return spec.commandLine().getOut();
  }

  protected PrintWriter err() {
    return spec.commandLine().getErr();
  }

  public void print(String line) {
    print(List.of(line));
  }

  public void print(List<String> lines) {
    lines.forEach(out()::println);
    out().flush();
  }

  public Detail detail() {
    return detail(spec);
  }

  /// Returns the amount of text that the user has asked of `command`.
  static Detail detail(CommandSpec command) {
    var verbose = command.root().findOption("--verbose");
    return verbose != null && verbose.<Boolean>getValue() ? Detail.FULL : Detail.BRIEF;
  }

  /// Whether the command line has `option`.
  protected boolean isGiven(String option) {
    return givenOptions().anyMatch(given -> name(given).equals(option));
  }

  private Stream<OptionSpec> givenOptions() {
    return spec.commandLine().getParseResult().matchedOptions().stream()
        .filter(option -> !ALWAYS_ALLOWED.contains(name(option)));
  }

  /// Returns the name of an option; of several names, the one that is declared first.
  private static String name(OptionSpec option) {
    return option.names()[0];
  }

  /// Throws a [UserError] for the first option on the command line that is `forbidden`.
  ///
  /// @param forbidden usually one of the [OptionFilters]
  /// @param message the format of the error, with `%s` for the option
  protected void refuseIf(Predicate<OptionSpec> forbidden, String message) {
    var refused = givenOptions().filter(forbidden).findFirst();
    if (refused.isPresent()) {
      throw new UserError(message.formatted(name(refused.get())));
    }
  }

  /// Refuses the options with these names, as [#refuseIf] does.
  protected void refuse(List<String> names, String message) {
    refuseIf(option -> names.contains(name(option)), message);
  }

  /// Refuses all options except those with these names, as [#refuseIf] does.
  protected void refuseAllBut(List<String> names, String message) {
    refuseIf(option -> !names.contains(name(option)), message);
  }

  /// Throws a [UserError] if the command line combines `option` with any option that is not in
  /// `others`.
  protected void allowOnly(String option, List<String> others) {
    refuseIf(
        given -> !name(given).equals(option) && !others.contains(name(given)),
        option + " cannot be combined with %s; it accepts only " + String.join(", ", others));
  }

  /// Prints a note if the command line has `option`, which the command is about to ignore.
  protected void ignore(String option, String reason) {
    if (isGiven(option)) {
      note(option + " has no effect: " + reason);
    }
  }

  /// Prints a note for each `ignored` option on the command line, in the order of declaration.
  protected void ignoreIf(Predicate<OptionSpec> ignored, String reason) {
    spec.options().stream().filter(ignored).forEach(option -> ignore(name(option), reason));
  }

  /// Prints a line on standard error.
  public void note(String line) {
    err().println("tern: " + line);
    err().flush();
  }
}
