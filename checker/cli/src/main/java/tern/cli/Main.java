package tern.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.UnmatchedArgumentException;
import tern.checker.engine.InvalidProtocolException;
import tern.cli.ceph.AssertionsCommand;
import tern.cli.ceph.FindingsCommand;
import tern.cli.ceph.KillpointsCommand;
import tern.cli.ceph.ModelsCommand;
import tern.cli.ceph.PropertiesCommand;
import tern.cli.ceph.RepairsCommand;
import tern.cli.check.CheckCommand;
import tern.cli.check.ConformCommand;
import tern.cli.check.DiffCommand;
import tern.cli.check.ExploreCommand;
import tern.cli.check.FindCommand;
import tern.cli.check.LivenessCommand;
import tern.cli.command.BindingCommand;
import tern.cli.command.Converters;
import tern.cli.command.ExitCodes;
import tern.cli.command.Release;
import tern.cli.command.ToolCommand;
import tern.cli.command.Topic;
import tern.cli.command.Topic.Heading;
import tern.cli.fuzz.FuzzCommand;
import tern.cli.lab.CephCommand;
import tern.cli.lab.RunCommand;
import tern.cli.teach.AssignmentCommand;
import tern.cli.teach.PageCommand;
import tern.cli.teach.ServeCommand;
import tern.cli.traces.ExplainCommand;
import tern.cli.traces.ReplayCommand;
import tern.cli.traces.ValidateCommand;
import tern.engine.store.CheckpointException;
import tern.engine.store.TooLargeException;
import tern.engine.text.OneLine;
import tern.engine.text.Plain;
import tern.engine.usercode.HangException;
import tern.runtime.StopException;
import tern.support.CheckedOutput;
import tern.support.Cleanup;
import tern.support.FilesInUse;
import tern.support.StatusLine;
import tern.support.Suggestions;
import tern.support.UserError;
import tern.tla.trace.TraceFormatException;

/// The entry point of `tern`. It runs the requested command, and reports any failure in one line.
///
/// To add a command, write a `Subcommand` in the package of its group, and list it in `COMMANDS`.
@Command(
    name = "tern",
    description =
        "Finds bugs in distributed protocols by trying every order of messages and crashes. "
            + "Checks your own protocol in Java or TLA+, examples such as Paxos and Raft, and the "
            + "subtree migration of Ceph's metadata server (MDS), which Tern has both as a TLA+ "
            + "spec and as a pure Java function (the kernel).",
    synopsisSubcommandLabel = "COMMAND",
    commandListHeading = "",
    footerHeading = "%nStart with:%n",
    footer = {
      "  tern explore paxos            check an example; tern models lists the others",
      "  tern explore Lock.java        check your own protocol (docs/your-protocol.md)",
      "  tern explore Lock.tla         check your own TLA+ spec (docs/your-spec.md)",
      "  tern check cancel             check one scenario of Ceph, in TLA+ and in Java",
      "  tern findings unknown-cancel  show a bug in Ceph as a sequence diagram",
      "  tern page                     open the lessons in a browser",
      "",
      "For a command's options, run tern help COMMAND.",
      "Without a terminal, tern alone runs tern check.",
      "To replay a spec's traces on Java code with jqwik, see docs/testing-code.md.",
    })
public final class Main {
  private static final List<Class<?>> COMMANDS =
      List.of(
          CheckCommand.class,
          ExploreCommand.class,
          FindCommand.class,
          FuzzCommand.class,
          ConformCommand.class,
          LivenessCommand.class,
          DiffCommand.class,
          FindingsCommand.class,
          KillpointsCommand.class,
          ReplayCommand.class,
          ValidateCommand.class,
          ExplainCommand.class,
          RunCommand.class,
          CephCommand.class,
          PageCommand.class,
          ServeCommand.class,
          AssignmentCommand.class,
          ModelsCommand.class,
          PropertiesCommand.class,
          RepairsCommand.class,
          AssertionsCommand.class,
          CompletionCommand.class,
          HelpCommand.class,
          VersionCommand.class);

  private static final String DEFAULT_COMMAND = "check";

  /// The options that `tern` handles itself, without running the default command.
  private static final Set<String> STANDALONE_OPTIONS = Set.of("-h", "--help", "-V", "--version");

  /// A pattern for `--json`, and for `--format` with any format but `terminal`.
  private static final Pattern DATA_OPTION =
      Pattern.compile("(?i)(^| )--(json\\b|format[ =](?!terminal))");

  @Topic(Heading.GENERAL)
  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      scope = ScopeType.INHERIT,
      description = "Show this help.")
  @SuppressWarnings("unused") // read by picocli
  private boolean help;

  @Topic(Heading.GENERAL)
  @Option(
      names = {"-V", "--version"},
      versionHelp = true,
      description = "Show the version.")
  @SuppressWarnings("unused") // read by picocli
  private boolean version;

  @Topic(Heading.GENERAL)
  @Option(
      names = "--debug",
      scope = ScopeType.INHERIT,
      description = "Show the stack trace of an error (default: off).")
  private boolean debug;

  @Topic(Heading.GENERAL)
  @Option(
      names = "--verbose",
      scope = ScopeType.INHERIT,
      description = "Also print any legends, explanations and statistics (default: off).")
  @SuppressWarnings("unused") // read by Subcommand, through picocli
  private boolean verbose;

  public static void main(String[] args) {
    Locale.setDefault(Locale.ROOT); // for the text of libraries and of a user's classes
    Cleanup.install();
    try {
      run(args);
    } catch (OutOfMemoryError _) {
      System.err.println("tern: out of memory; enlarge the heap with TERN_OPTS=-Xmx...");
      Cleanup.exit(ExitCodes.NOT_DECIDED);
    } catch (RuntimeException | Error e) { // Java would exit with 1, which means a violation
      System.err.println("tern: internal error or incomplete installation: " + e);
      Cleanup.exit(ExitCodes.NOT_DECIDED);
    }
  }

  private static void run(String[] args) {
    var output = CheckedOutput.install();
    System.setErr(TerminalEncoding.readable(System.err));
    System.setOut(
        printsData(args)
            ? new PrintStream(output, /* autoFlush= */ false, UTF_8)
            : TerminalEncoding.readable(System.out));
    var tern = commandLine(args);
    tern.setOut(new PrintWriter(System.out, /* autoFlush= */ true, UTF_8));
    tern.setErr(new PrintWriter(System.err, /* autoFlush= */ true, UTF_8));
    int status = args.length == 0 && isInteractive() ? execute(tern, "help") : execute(tern, args);
    tern.getOut().flush();
    System.out.flush();
    var writeFailure = output.failure();
    if (writeFailure != null) {
      status = reportError(tern, "cannot write the output: " + writeFailure);
    }
    Cleanup.exit(status);
  }

  /// Whether both standard input and standard output are a terminal.
  @SuppressWarnings("SystemConsoleNull") // since JDK 25, it is null again without a terminal
  static boolean isInteractive() {
    var console = System.console();
    return console != null && console.isTerminal();
  }

  /// Whether the output is for a program, and hence in UTF-8 whatever the terminal's encoding.
  private static boolean printsData(String[] args) {
    return DATA_OPTION.matcher(String.join(" ", args)).find();
  }

  /// Creates the command-line parser, with its error handlers. A parser for all commands takes half
  /// a second to build, so it has only the command that `args` begin with, if that needs no other.
  static CommandLine commandLine(String... args) {
    var main = new Main();
    var tern = new CommandLine(main);
    var only = onlyNeededCommand(args);
    if (only.isPresent()) {
      tern.addSubcommand(only.get());
    } else {
      COMMANDS.forEach(tern::addSubcommand);
      ServiceLoader.load(ToolCommand.class).forEach(tern::addSubcommand);
    }
    tern.getCommandSpec().version("tern " + Release.VERSION);
    Converters.register(tern);
    tern.setUsageHelpAutoWidth(true)
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setParameterExceptionHandler((e, _) -> reportError(e.getCommandLine(), usageError(e)))
        .setExecutionExceptionHandler((e, command, _) -> main.reportException(command, e));
    HelpLayout.install(tern, /* all= */ false);
    return tern;
  }

  /// Returns the command that `args` begin with, unless it needs the parsers of the other commands.
  private static Optional<Class<?>> onlyNeededCommand(String[] args) {
    if (args.length == 0) {
      return Optional.empty();
    }
    return COMMANDS.stream()
        .filter(it -> it != HelpCommand.class && it != CompletionCommand.class)
        .filter(it -> it.getAnnotation(Command.class).name().equals(args[0]))
        .findFirst();
  }

  /// Runs the command that `args` name, or [#DEFAULT_COMMAND] if they name none. Returns the exit
  /// code.
  static int execute(CommandLine tern, String... args) {
    try {
      if (args.length == 0) {
        tern.getErr()
            .println(
                "Running tern check, which takes minutes until its results are cached. For the other commands, see tern help.");
      }
      var words =
          namesCommand(tern, args)
              ? args
              : Stream.concat(Stream.of(DEFAULT_COMMAND), Stream.of(args)).toArray(String[]::new);
      return FilesInUse.during(() -> tern.execute(words));
    } catch (OutOfMemoryError _) {
      return reportError(
          tern, "out of memory; enlarge the heap with TERN_OPTS=-Xmx..., or use a smaller model");
    } catch (Error e) {
      return ((Main) tern.getCommand()).reportException(tern, e);
    }
  }

  private static boolean namesCommand(CommandLine tern, String[] args) {
    return (args.length > 0 && !args[0].startsWith("-"))
        || Arrays.stream(args)
            .anyMatch(
                arg -> STANDALONE_OPTIONS.contains(arg) || tern.getSubcommands().containsKey(arg));
  }

  /// Prints the error line for an exception, and returns the exit code.
  private int reportException(CommandLine command, Throwable e) {
    if (debug) {
      var trace = new StringWriter();
      e.printStackTrace(new PrintWriter(trace));
      command.getErr().print(Plain.of(trace.toString(), "\t\r\n"));
    }
    return reportError(
        command,
        switch (e) {
          case UserError _,
              TraceFormatException _,
              CheckpointException _,
              HangException _,
              InvalidProtocolException _,
              StopException _,
              TooLargeException _ ->
              String.valueOf(e.getMessage());
          // A search wraps the exceptions of its threads.
          case RuntimeException _ when e.getCause() instanceof UserError cause ->
              String.valueOf(cause.getMessage());
          case StackOverflowError _ ->
              "the input is nested too deeply; simplify it, or enlarge the stack with TERN_OPTS=-Xss...";
          default -> "internal error: " + e + (debug ? "" : " (run with --debug for details)");
        });
  }

  private static String usageError(ParameterException e) {
    var command = e.getCommandLine();
    var message =
        e instanceof UnmatchedArgumentException unmatched ? explain(unmatched) : e.getMessage();
    return message + " (see " + command.getCommandSpec().qualifiedName() + " --help)";
  }

  /// Returns the error message for an unknown argument or option, with advice on two options that
  /// only some commands have. Picocli's own message quotes each unknown option.
  private static String explain(UnmatchedArgumentException e) {
    if (!e.isUnknownOption()) {
      return unmatched(e.getCommandLine(), e.getUnmatched().getFirst());
    }
    var message = String.valueOf(e.getMessage());
    if (message.contains("'--class-path")) {
      return "this command does not accept a class; " + BindingCommand.FOR_CLASSES;
    }
    if (message.matches(".*'--spark['=].*")) {
      return "only explore and fuzz run on Spark; to divide a check, use tern check --shard K/N";
    }
    return message;
  }

  /// Returns the error message for an argument or subcommand that `command` does not accept.
  static String unmatched(CommandLine command, String word) {
    return (command.getSubcommands().isEmpty() ? "unexpected argument: " : "no such command: ")
        + word
        + Suggestions.suggestion(word, command.getSubcommands().keySet());
  }

  /// Prints an error line, unless the user has interrupted the command, and returns the exit code.
  private static int reportError(CommandLine command, String message) {
    if (!Cleanup.interrupted()) {
      command.getErr().println(StatusLine.CLEAR + "tern: " + OneLine.of(message));
    }
    return ExitCodes.NOT_DECIDED;
  }
}
