package tern.page;

import static tern.page.Json.object;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSExport;
import tern.kernel.Repair;
import tern.kernel.invariant.Invariants;
import tern.words.situation.Completion;
import tern.words.situation.Vocabulary;

/// The functions that JavaScript can call. Each answers with JSON; `{"problem": ...}` says in one
/// sentence what is wrong.
public final class Main {
  private static @Nullable Session session;

  private static final TraceOpener OPENER = new TraceOpener();

  private Main() {}

  /// Nothing happens until the page asks.
  public static void main(String[] args) {}

  /// The repairs and the properties that there are.
  @JSExport
  public static String catalogue() {
    return answer(() ->
        object(
            "repairs",
                Arrays.stream(Repair.values())
                    .map(it ->
                        object("name", it.toString(), "sentence", it.sentence(), "ceph", it.ceph()))
                    .toList(),
            "properties",
                Invariants.mustHold()
                    .map(it -> object("name", it.name(), "sentence", it.sentence()))
                    .toJavaList()));
  }

  /// Begins a run anew.
  ///
  /// @param config the constants of the model, `NAME=VALUE` on a line each
  /// @param repairs those in force: names with blanks between them, `all`, or `all -NAME ...`
  /// @param rules those that are taken away, such as `order loss`
  /// @param remedies which repair removes which violation, `PROPERTY=REPAIR` with blanks between
  ///   them
  @JSExport
  public static String begin(String config, String repairs, String rules, String remedies) {
    return answer(() -> {
      session = new Session(Setting.of(config, repairs, rules), pairs(remedies));
      return object();
    });
  }

  private static Map<String, String> pairs(String text) {
    var pairs = new HashMap<String, String>();
    for (var pair : text.split(" ", -1)) {
      int equals = pair.indexOf('=');
      if (equals > 0) {
        pairs.put(pair.substring(0, equals), pair.substring(equals + 1));
      }
    }
    return pairs;
  }

  /// Makes a model known, so that traces of it can be read.
  @JSExport
  public static String know(String name, String config) {
    OPENER.know(name, config);
    return "{}";
  }

  /// Reads a trace in any of Tern's formats.
  ///
  /// @param config the constants of its model, if they come with it
  @JSExport
  public static String read(String file, String text, String config) {
    return answer(() -> OPENER.open(file, text, config));
  }

  /// Takes the step with this title, such as `ExportDir(r0, /a, r1)`; blanks do not matter.
  @JSExport
  public static String take(String title) {
    return answer(() -> {
      if (!current().take(title)) {
        throw new IllegalArgumentException(title + " cannot happen here.");
      }
      return object();
    });
  }

  /// Goes back to the state after so many steps.
  @JSExport
  public static String back(int steps) {
    return answer(() -> {
      current().back(steps);
      return object();
    });
  }

  /// All that the page shows of the state after `at` steps.
  @JSExport
  public static String look(int at) {
    return answer(() -> current().look(at));
  }

  /// Each invariant, and whether it holds then.
  @JSExport
  public static String invariants(int at) {
    return answer(() -> current().invariants(at));
  }

  /// Why what a rank, `r0`, might do cannot happen then.
  @JSExport
  public static String whyNot(String rank, int at) {
    return answer(() -> current().whyNot(Integer.parseInt(rank.substring(1)), at));
  }

  /// What everyone waits for then.
  @JSExport
  public static String waits(int at) {
    return answer(() -> current().waits(at));
  }

  /// The state as the spec writes it.
  @JSExport
  public static String state(int at) {
    return answer(() -> current().state(at));
  }

  /// Whether a situation is the case at the end of the run, in the language of `tern find`.
  @JSExport
  public static String holds(String situation) {
    return answer(() -> {
      var run = current().run();
      return object("holds", run.setting().situation(situation).test(run.last()));
    });
  }

  /// What may follow in a text in that language.
  @JSExport
  public static String complete(String text) {
    return answer(() -> {
      var completion = Completion.of(text, Vocabulary.of(current().run().setting().model()));
      return object("from", completion.from(), "words", completion.words());
    });
  }

  /// A shortest way from the end of the run to a situation.
  ///
  /// @param limit how many states are looked at before the search gives up
  @JSExport
  public static String search(String situation, int limit) {
    return answer(() -> {
      long begin = System.currentTimeMillis();
      var run = current().run();
      var setting = run.setting();
      var result =
          Search.find(setting, run.last(), setting.situation(situation), limit, Main::progress);
      return object(
          "found", result.found(),
          "way", result.path().stream().map(Move::title).toList(),
          "states", result.states(),
          "complete", result.complete(),
          "ms", System.currentTimeMillis() - begin);
    });
  }

  /// In a worker, tells the page how far it is.
  @JSBody(
      params = {"done", "found"},
      script = "if (typeof ternProgress === 'function') ternProgress(done, found);")
  private static native void progress(int done, int found);

  private static Session current() {
    if (session == null) {
      throw new IllegalStateException("No run has begun.");
    }
    return session;
  }

  private static String answer(Supplier<Object> question) {
    try {
      return Json.text(question.get());
    } catch (RuntimeException e) {
      return Json.text(object("problem", String.valueOf(e.getMessage())));
    }
  }
}
