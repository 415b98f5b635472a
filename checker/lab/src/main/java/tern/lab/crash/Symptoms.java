package tern.lab.crash;

import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tern.ceph.findings.Bug;
import tern.ceph.findings.Findings;

/// Searches the findings for a symptom. Each result is only a candidate, because most symptoms also
/// have causes outside the model. The likeliest findings come first.
public final class Symptoms {
  private Symptoms() {}

  /// Returns the findings of a crash in `text`; or else those with a sign that occurs in `text`; or
  /// else those whose description has all its words.
  public static List<Bug> search(Findings findings, String text) {
    var crash = CrashText.first(text).filter(it -> !it.condition().isEmpty());
    if (crash.isPresent()) {
      var found = Diagnosis.of(crash.get(), findings).findings();
      return found.isEmpty() ? withSign(findings, text) : found;
    }
    var signed = withSign(findings, text);
    var words = Stream.of(words(text).split(" ")).filter(it -> !it.isEmpty()).toList();
    return !signed.isEmpty() || words.isEmpty()
        ? signed
        : select(findings, it -> List.of(description(it).split(" ")).containsAll(words));
  }

  /// Returns the findings with a sign that occurs in `text`.
  public static List<Bug> withSign(Findings findings, String text) {
    // A rank that changes its state is not stuck in it.
    var whole = words(text.replaceAll("state change \\S+ --> \\S+", ""));
    return select(
        findings, it -> it.production().signs().stream().anyMatch(s -> whole.contains(words(s))));
  }

  private static String description(Bug finding) {
    var parts =
        List.of(
            finding.summary(),
            finding.seen(),
            // Only the numbers of tracker issues and pull requests, since the rest is no symptom.
            finding.source().upstream().replaceAll("\\D+", " "),
            finding.production().signs(),
            finding.production().confirmation(),
            finding.evidence().results().stream()
                .map(it -> List.of(it.seen(), it.function(), it.crash(), it.stack()))
                .toList());
    return words(parts.toString());
  }

  /// Returns the words in lower case and without a final s, each between spaces.
  private static String words(String text) {
    return (" " + text.toLowerCase(Locale.ROOT) + " ").replaceAll("s?[^\\p{L}\\d_-]+", " ");
  }

  private static List<Bug> select(Findings findings, Predicate<Bug> test) {
    return findings.bugs().stream().filter(test).sorted(Bug.BY_IMPORTANCE).toList();
  }
}
