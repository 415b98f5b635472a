package tern.checker.cli;

import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;
import tern.checker.binding.Detail;
import tern.tla.UserError;

/// A command of `tern`, with its output streams and the options that the user gave.
@Command(footerHeading = "%nExamples:%n")
abstract class Subcommand implements Callable<Integer> {
  /// The default number of threads.
  static final int CORES = Runtime.getRuntime().availableProcessors();

  @Spec CommandSpec spec;

  /// Runs the command. Returns true for the exit code [Main#HOLDS] and false for [Main#VIOLATED].
  ///
  /// @throws UserError if the input is bad
  abstract boolean run();

  @Override
  public Integer call() {
    try {
      return run() ? Main.HOLDS : Main.VIOLATED;
    } finally {
      out().flush();
    }
  }

  PrintWriter out() {
    return spec.commandLine().getOut();
  }

  PrintWriter err() {
    return spec.commandLine().getErr();
  }

  void print(String line) {
    print(List.of(line));
  }

  void print(List<String> lines) {
    lines.forEach(out()::println);
    out().flush();
  }

  Detail detail() {
    return Main.detail(spec);
  }

  /// Returns the names of the options that the user gave, except `--debug` and `--verbose`. An
  /// option that has several names is listed under the one declared first.
  List<String> givenOptions() {
    return spec.commandLine().getParseResult().matchedOptions().stream()
        .map(option -> option.names()[0])
        .filter(name -> !name.matches("--debug|--verbose"))
        .toList();
  }

  /// Throws a [UserError] for the first option on the command line that matches `forbidden`.
  ///
  /// @param message the format of the error, with `%s` for the option
  void refuse(Predicate<String> forbidden, String message) {
    for (var option : givenOptions()) {
      if (forbidden.test(option)) {
        throw new UserError(message.formatted(option));
      }
    }
  }

  /// Prints a note if the command line has `option`, which the command is about to ignore.
  void ignore(String option, String reason) {
    if (givenOptions().contains(option)) {
      note(option + " has no effect: " + reason);
    }
  }

  /// Prints a line on standard error.
  void note(String line) {
    err().println("tern: " + line);
    err().flush();
  }

  /// Throws a [UserError] if the command line combines `option` with any option that is not in
  /// `others`.
  ///
  /// @param others the options that may accompany `option`, separated by spaces
  void allowOnly(String option, String others) {
    refuse(
        given -> !List.of((option + " " + others).split(" ")).contains(given),
        option + " cannot be combined with %s; it accepts only " + others.replace(" ", ", "));
  }
}
