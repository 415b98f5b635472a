package tern.checker.userclass;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import picocli.CommandLine.ParseResult;
import tern.checker.engine.ExploreProgress;
import tern.checker.engine.Explorer;
import tern.checker.engine.Limits;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Question;
import tern.checker.engine.StateGraph;
import tern.harness.Paper;
import tern.tla.UserError;
import tern.tla.trace.TraceHead;

/// What a command was asked to do with a protocol.
///
/// @param name of the class, as it was given
record Request(String name, ParseResult options) {
  private static final int STATES = 10_000_000;
  private static final Duration TIME = Duration.ofMinutes(10);

  /// The protocol with what `--set` says.
  ClassBinding protocol() {
    return load(set());
  }

  /// The same on top of what a trace says.
  ClassBinding protocolOf(TraceHead trace) {
    var all = new TreeMap<>(trace.set());
    all.putAll(set());
    return load(all);
  }

  /// The same below what else is said.
  ClassBinding protocolWith(SortedMap<String, String> components) {
    var all = set();
    all.putAll(components);
    return load(all);
  }

  private TreeMap<String, String> set() {
    var set = new TreeMap<String, String>();
    options
        .matchedOptionValue("--set", List.<String>of())
        .forEach(change -> TraceHead.addChange(set, change));
    return set;
  }

  private ClassBinding load(SortedMap<String, String> set) {
    var environment = System.getenv().getOrDefault(OwnCommands.VARIABLE, ".");
    String path = options.matchedOptionValue(OwnCommands.CLASS_PATH, environment);
    return ClassBinding.load(name, ClassPath.parse(path), set);
  }

  /// Whether a word of this command line names a class.
  boolean isClass(String word) {
    return OwnCommands.isClass(word, options);
  }

  /// Every state of a protocol: a part of them cannot be compared.
  ///
  /// @param subject whose states they are
  <S, N, M, E> StateGraph<S, E> explore(
      String subject, NodeSystem<S, N, M, E> system, List<Question<S, N>> questions) {
    var graph = new Explorer(threads()).explore(system, questions, limits(), ExploreProgress.NONE);
    if (!graph.complete()) {
      throw new UserError(
          "%s: %,d states and no end: bound what grows, such as counters and lists, or give more with --time"
              .formatted(subject, graph.expanded()));
    }
    return graph;
  }

  boolean json() {
    return options.hasMatchedOption("--json");
  }

  PrintWriter out() {
    return options.commandSpec().commandLine().getOut();
  }

  /// How far to explore.
  Limits limits() {
    int states = options.matchedOptionValue("--max-states", STATES);
    if (states < 1) {
      throw new UserError("--max-states must be at least 1: " + states);
    }
    return new Limits(
        states, options.matchedOptionValue("--time", TIME), Runtime.getRuntime().maxMemory());
  }

  /// What diagrams are drawn on: `checker/tern` tells the width of a terminal by the property
  /// `tern.paper`.
  Paper paper() {
    int terminal = Integer.getInteger("tern.paper", 0);
    int width =
        options.matchedOptionValue("--width", terminal == 0 ? Paper.PLAIN.width() : terminal);
    if (width < Paper.LEAST) {
      throw new UserError("--width must be at least " + Paper.LEAST + ": " + width);
    }
    return new Paper(width, terminal > 0 && System.getenv("NO_COLOR") == null);
  }

  /// Every processor.
  static int threads() {
    return Runtime.getRuntime().availableProcessors();
  }
}
