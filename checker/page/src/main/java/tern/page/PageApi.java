package tern.page;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSExport;
import tern.ceph.model.predicate.Completion;
import tern.ceph.model.predicate.Vocabulary;
import tern.ceph.play.HintSearch;
import tern.ceph.play.PlayRules;
import tern.ceph.play.PlayStep;
import tern.ceph.trace.format.EnabledRepairs;
import tern.kernel.Repair;
import tern.kernel.invariant.Invariants;

/// The functions that the page's JavaScript can call. Each returns JSON; a failure returns
/// `{"problem": ...}` with a one-sentence message.
///
/// The page has one current run, which [#begin] replaces. All functions but [#catalogue], [#know]
/// and [#read] work on that run. The page's scripts call the functions by name, and pass only
/// strings and numbers.
public final class PageApi {
  private static @Nullable PageSession session;

  private static final TraceOpener OPENER = new TraceOpener();

  private PageApi() {}

  /// Does nothing. TeaVM needs a main method, but the page calls only the exported functions.
  public static void main(String[] args) {}

  /// Returns all repairs and invariants, each with its description. The result also says how many
  /// repairs each earlier release of Tern had.
  @JSExport
  public static String catalogue() {
    return answer(() ->
        new JsonObject()
            .with(
                "repairs",
                Arrays.stream(Repair.values())
                    .map(it ->
                        new JsonObject()
                            .with("name", it.toString())
                            .with("sentence", it.sentence())
                            .with("ceph", it.ceph()))
                    .toList())
            .with("formerCounts", EnabledRepairs.formerlySound().stream().map(List::size).toList())
            .with(
                "properties",
                Invariants.mustHold()
                    .map(it ->
                        new JsonObject().with("name", it.name()).with("sentence", it.sentence()))
                    .toJavaList()));
  }

  /// Starts a new run in the initial state. [PlayRules#of] parses the first three arguments.
  ///
  /// @param config the constants of the model, one `NAME=VALUE` on each line
  /// @param repairs the enabled repairs: space-separated names, `all`, or `all -NAME ...`
  /// @param brokenRules the rules that are switched off, such as `order loss`
  /// @param remedies space-separated pairs `PROPERTY=REPAIR`, each naming the repair that removes a
  ///   violation
  @JSExport
  public static String begin(String config, String repairs, String brokenRules, String remedies) {
    return answer(() -> {
      var rules = PlayRules.of(config, repairs, brokenRules);
      session = new PageSession(rules, parseRemedies(remedies));
      return new JsonObject();
    });
  }

  /// Parses the last argument of [#begin] into a map from property to repair.
  private static Map<String, String> parseRemedies(String text) {
    var pairs = new HashMap<String, String>();
    for (var pair : text.split(" ", -1)) {
      int equals = pair.indexOf('=');
      if (equals > 0) {
        pairs.put(pair.substring(0, equals), pair.substring(equals + 1));
      }
    }
    return pairs;
  }

  /// Registers a model under its name, so that [#read] can replay traces on it.
  ///
  /// @param config the constants of the model, as for [#begin]
  @JSExport
  public static String know(String name, String config) {
    OPENER.register(name, config);
    return "{}";
  }

  /// Parses a trace in any of Tern's formats, and returns its model, repairs and steps. Does not
  /// change the current run: the page passes the result to [#begin] and [#take].
  ///
  /// @param file the name of the trace's file, for error messages
  /// @param text the contents of that file
  /// @param config the constants of the trace's model, or an empty string to look among the
  ///   registered models
  @JSExport
  public static String read(String file, String text, String config) {
    return answer(() -> OPENER.open(file, text, config));
  }

  /// Takes the step with this title, such as `ExportDir(r0, /a, r1)`. Spaces are ignored.
  @JSExport
  public static String take(String title) {
    return answer(() -> {
      if (!current().take(title)) {
        throw new IllegalArgumentException(current().refusal(title));
      }
      return new JsonObject();
    });
  }

  /// Truncates the run to its first `steps` steps.
  @JSExport
  public static String back(int steps) {
    return answer(() -> {
      current().back(steps);
      return new JsonObject();
    });
  }

  /// Returns everything that the page draws: all steps of the run and, for the state after `at`
  /// steps, the ranks, the messages in flight, the enabled steps and any violation.
  @JSExport
  public static String look(int at) {
    return answer(() -> current().look(at));
  }

  /// Returns each invariant, and whether it holds after `at` steps.
  @JSExport
  public static String invariants(int at) {
    return answer(() -> current().invariants(at));
  }

  /// Returns the events that are disabled at a rank, such as `r0`, after `at` steps, each with the
  /// guard that fails.
  @JSExport
  public static String whyNot(String rank, int at) {
    return answer(() -> current().whyNot(rankNumber(rank), at));
  }

  /// Returns the number in the name of a rank, such as 0 for `r0`.
  private static int rankNumber(String name) {
    return Integer.parseInt(name.substring("r".length()));
  }

  /// Returns the conditions that the ranks are waiting for after `at` steps.
  @JSExport
  public static String waits(int at) {
    return answer(() -> current().waits(at));
  }

  /// Returns the state after `at` steps, with the spec's variables and fields.
  @JSExport
  public static String state(int at) {
    return answer(() -> current().state(at));
  }

  /// Returns whether a state predicate, written in the language of `tern find`, holds after `at`
  /// steps.
  @JSExport
  public static String holds(String situation, int at) {
    return answer(() -> {
      var run = current().run();
      return new JsonObject().with("holds", run.rules().situation(situation).test(run.state(at)));
    });
  }

  /// Returns the words that can complete a partly typed state predicate in the language of `tern
  /// find`.
  @JSExport
  public static String complete(String text) {
    return answer(() -> {
      var completion = Completion.of(text, Vocabulary.of(current().run().rules().model()));
      return new JsonObject().with("from", completion.from()).with("words", completion.words());
    });
  }

  /// Searches for a shortest path from the end of the run to a state that satisfies a predicate.
  ///
  /// @param situation the predicate, in the language of `tern find`
  /// @param limit the maximum number of states to expand
  @JSExport
  public static String search(String situation, int limit) {
    return answer(() -> {
      long startMillis = System.currentTimeMillis();
      var run = current().run();
      var rules = run.rules();
      var result =
          HintSearch.find(rules, run.last(), rules.situation(situation), limit, PageApi::progress);
      return new JsonObject()
          .with("found", result.found())
          .with("way", result.path().stream().map(PlayStep::title).toList())
          .with("states", result.states())
          .with("complete", result.complete())
          .with("ms", System.currentTimeMillis() - startMillis);
    });
  }

  /// Reports the progress of a search to the page, if this code runs in a web worker.
  @JSBody(
      params = {"done", "found"},
      script = "if (typeof ternProgress === 'function') ternProgress(done, found);")
  private static native void progress(int done, int found);

  private static PageSession current() {
    if (session == null) {
      throw new IllegalStateException("No run has begun.");
    }
    return session;
  }

  /// Returns the result of `question` as JSON, or its failure as `{"problem": ...}`.
  private static String answer(Supplier<Object> question) {
    try {
      return Json.text(question.get());
    } catch (RuntimeException e) {
      return Json.text(new JsonObject().with("problem", String.valueOf(e.getMessage())));
    }
  }
}
