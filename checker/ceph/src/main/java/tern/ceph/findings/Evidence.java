package tern.ceph.findings;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.ceph.model.file.LocatedJson;
import tern.ceph.trace.describe.Phrases;

/// The evidence that real Ceph has a [Finding].
///
/// @param results one result for each [Release], the oldest first
public record Evidence(List<Result> results) {

  /// The kinds of evidence about one release.
  public enum Verdict {
    REPRODUCED(
        "reproduced",
        "on",
        "The finding's plan shows the symptom on unmodified daemons, and its control does not."),
    READ("read in the source", "of", "No plan was run, but the release's source has the flaw."),
    FIXED("fixed", "in", "A fix is known, and the plan shows no symptom."),
    NOT_REPRODUCED(
        "not reproduced", "on", "The plan does not show the symptom, but no fix is known."),
    MODEL_ONLY(
        "model only",
        "for",
        "No plan was run, and the release's source was not read. The model may be wrong.");

    private final String words;
    private final String preposition;
    private final String sentence;

    Verdict(String words, String preposition, String sentence) {
      this.words = words;
      this.preposition = preposition;
      this.sentence = sentence;
    }

    /// Returns the definition of this verdict.
    public String sentence() {
      return sentence;
    }

    @Override
    public String toString() {
      return words;
    }
  }

  /// The evidence about one release.
  ///
  /// @param seen sentences about the outcome of the run; empty if there was none
  /// @param function the function that Ceph's crash report names; empty if it names none
  /// @param crash the line in which Ceph itself reports the crash; empty if nothing crashed
  /// @param stack the innermost functions of the crash, if function and line do not identify it
  /// @param caller the function that called the asserting one; empty if it is not known
  /// @param remedy the result of the finding's remedy; null if it was not tried
  public record Result(
      Release release,
      Verdict verdict,
      String seen,
      String function,
      String crash,
      List<String> stack,
      String caller,
      @Nullable RemedyResult remedy) {}

  /// Reads an object that has one field for each release.
  static Evidence read(LocatedJson json) {
    var fields =
        json.object(Stream.of(Release.values()).map(Object::toString).toArray(String[]::new));
    return new Evidence(
        Stream.of(Release.values()).map(it -> read(it, fields.get(it.toString()))).toList());
  }

  private static Result read(Release release, LocatedJson json) {
    var fields = json.object("verdict", "seen", "function", "crash", "stack", "caller", "remedy");
    var verdict = fields.get("verdict").oneOf(Verdict.values());
    return new Result(
        release,
        verdict,
        verdict == Verdict.REPRODUCED ? fields.get("seen").string() : fields.text("seen"),
        fields.text("function"),
        fields.text("crash"),
        fields.list("stack", LocatedJson::string),
        fields.text("caller"),
        fields.has("remedy") ? fields.get("remedy").oneOf(RemedyResult.values()) : null);
  }

  public Verdict on(Release release) {
    return results.stream()
        .filter(it -> it.release() == release)
        .findFirst()
        .orElseThrow()
        .verdict();
  }

  /// Returns the releases on which the finding was reproduced, the oldest first.
  public List<Release> reproducedOn() {
    return Stream.of(Release.values()).filter(it -> on(it) == Verdict.REPRODUCED).toList();
  }

  /// Whether a version of Ceph is at least as new as one that has a fix.
  public boolean isFixedIn(String version) {
    return results.stream()
        .anyMatch(it -> it.verdict() == Verdict.FIXED && it.release().isUpTo(version));
  }

  /// Whether the plan shows no symptom on the release to which a version belongs.
  public boolean isAbsentFrom(String version) {
    return results.stream()
        .anyMatch(it -> it.verdict() == Verdict.NOT_REPRODUCED && it.release().includes(version));
  }

  /// Returns the verdicts in a few words, such as `reproduced on Nautilus and Pacific; fixed in
  /// Reef`.
  public String summary() {
    return releasesBy(Result::verdict).entrySet().stream()
        .map(it -> it.getKey() + " " + it.getKey().preposition + " " + Phrases.and(it.getValue()))
        .collect(joining("; "));
  }

  /// Returns each different outcome of the runs, after the releases on which it was seen.
  public List<String> observations() {
    return releasesBy(Result::seen).entrySet().stream()
        .filter(it -> !it.getKey().isEmpty())
        .map(it -> "On " + Phrases.and(it.getValue()) + ": " + it.getKey())
        .toList();
  }

  /// Returns Ceph's own crash lines, each after the version that wrote it.
  public List<String> crashes() {
    return results.stream()
        .filter(it -> !it.crash().isEmpty())
        .map(it -> it.release().version() + ": " + it.crash())
        .toList();
  }

  /// Returns the function that the first crash report names.
  Optional<String> function() {
    return results.stream().map(Result::function).filter(it -> !it.isEmpty()).findFirst();
  }

  private <K> Map<K, List<String>> releasesBy(Function<Result, K> key) {
    return results.stream()
        .collect(
            groupingBy(key, LinkedHashMap::new, mapping(it -> it.release().title(), toList())));
  }
}
