package tern.ceph.model.predicate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;
import tern.ceph.codec.SmallModel;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;

/// Parses predicates generated from the grammar of `find`, both unchanged and after typical edits.
final class SituationProperties {
  private static final Model MODEL =
      SmallModel.of("client")
          .with("Exports", 2)
          .with("Failures", 1)
          .with("Standbys", 1)
          .with("Gone", 1)
          .model();
  private static final Vocabulary VOCABULARY = Vocabulary.of(MODEL);
  private static final List<PredicateInput> STATES = walks();
  private static final List<String> BETWEEN =
      List.of(" ", "  ", "\u00A0", "\u202F", "\t", "\n", " \u201C", "\u201D ", "' ", "\u200B ");

  private static PredicateInput view(Cluster cluster) {
    return new PredicateInput(cluster, name -> Vocabulary.property(name).holds(MODEL, cluster));
  }

  private static List<PredicateInput> walks() {
    List<PredicateInput> states = new ArrayList<>();
    for (int seed = 0; seed < 4; seed++) {
      Random random = new Random(seed);
      Cluster cluster = Cluster.initial(MODEL);
      for (int i = 0; i < 30; i++) {
        states.add(view(cluster));
        var steps = cluster.steps(MODEL);
        cluster = steps.isEmpty() ? cluster : steps.get(random.nextInt(steps.size())).next();
      }
    }
    return states;
  }

  /// Returns a 1 or a 0 for each sample state, according to whether the predicate holds in it.
  private static String meaning(String text) {
    Situation situation = Situation.parse(text, VOCABULARY);
    return STATES.stream()
        .map(state -> situation.test().test(state) ? "1" : "0")
        .collect(Collectors.joining());
  }

  /// Returns the parser's error message, or empty if the text is valid.
  private static Optional<String> refusal(String text) {
    try {
      Situation.parse(text, VOCABULARY);
      return Optional.empty();
    } catch (Situation.BadSituation e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  private static void assertReadOrRefusedWithItsPlace(String text) {
    refusal(text)
        .ifPresent(message -> {
          assertTrue(message.matches("character \\d+ of the predicate: \\P{Cntrl}+"), message);
          int place = Integer.parseInt(message.split(" ", -1)[1]);
          assertTrue(place >= 1 && place <= text.length() + 1, message);
          assertTrue(message.length() < 1200, message);
        });
  }

  private static Arbitrary<String> one(Collection<String> texts) {
    return Arbitraries.of(List.copyOf(texts));
  }

  private static Arbitrary<String> words(Object... parts) {
    return Combinators.combine(
            Arrays.stream(parts)
                .map(part ->
                    part instanceof String text
                        ? Arbitraries.just(text)
                        : ((Arbitrary<?>) part).map(Object::toString))
                .toList())
        .as(texts ->
            texts.stream().filter(text -> !text.isEmpty()).collect(Collectors.joining(" ")));
  }

  private static Arbitrary<String> maybe(Object... parts) {
    return Arbitraries.oneOf(Arbitraries.just(""), words(parts));
  }

  @Provide
  Arbitrary<String> claims() {
    Arbitrary<String> rank = Arbitraries.of("r0", "r1", "any");
    Arbitrary<String> dir = one(VOCABULARY.names().dirs());
    Arbitrary<String> not = maybe("not");
    return Arbitraries.oneOf(
        words(
            rank,
            not,
            "exporting",
            dir,
            maybe("to", rank),
            maybe("is", one(Vocabulary.EXPORT_PHASES))),
        words(
            rank,
            not,
            "importing",
            dir,
            maybe("from", rank),
            maybe("is", one(Vocabulary.IMPORT_PHASES))),
        words(rank, "sees", dir, "as", Arbitraries.of("( 0 )", "( 0 , 1 )", "( ? )", "inherited")),
        words(rank, Arbitraries.of("holds", "owns", "doubts"), dir),
        words(dir, "is", Arbitraries.of("frozen", "freezing"), "at", rank),
        words(rank, "is", one(Vocabulary.RANK_STATES)),
        words(rank, "died", maybe("of", one(VOCABULARY.assertions()))),
        words("c1", "is", "gone"),
        words("message", one(Vocabulary.MESSAGES)),
        words(
            "message MExportDirPrepAck",
            maybe("saying", Arbitraries.of("yes", "no")),
            maybe("about", dir),
            maybe("from", rank)),
        words(one(VOCABULARY.properties()), Arbitraries.of("fails", "holds")));
  }

  @Provide
  Arbitrary<String> predicates() {
    return Arbitraries.recursive(
        this::claims,
        part ->
            Arbitraries.oneOf(
                words("not (", part, ")"),
                words("(", part, ")"),
                words(part, "and", claims()),
                words(claims(), "or", part)),
        0,
        4);
  }

  @Property(seed = "1", tries = 300, edgeCases = EdgeCasesMode.NONE)
  void caseAndSpacingAreIgnored(@ForAll("predicates") String predicate, @ForAll Random random) {
    String written =
        Stream.of(predicate.split(" ", -1))
            .map(word ->
                word.startsWith("/") || random.nextBoolean()
                    ? word
                    : random.nextBoolean()
                        ? word.toUpperCase(Locale.ROOT)
                        : word.toLowerCase(Locale.ROOT))
            .map(word -> word + BETWEEN.get(random.nextInt(BETWEEN.size())))
            .collect(Collectors.joining());
    assertEquals(meaning(predicate), meaning(written), written);
  }

  @Property(seed = "1", tries = 500, edgeCases = EdgeCasesMode.NONE)
  void aMistakeIsReportedWithItsPosition(
      @ForAll("predicates") String predicate,
      @ForAll @IntRange(max = 999) int where,
      @ForAll @IntRange(max = 4) int mistake) {
    List<String> words = new ArrayList<>(List.of(predicate.split(" ", -1)));
    int at = where % words.size();
    String word = words.get(at);
    switch (mistake) {
      case 0 -> words.remove(at);
      case 1 -> words.set(at, word.substring(1));
      case 2 -> words.set(at, word + word.charAt(0));
      case 3 -> words.add(at, words.get((at + 1) % words.size()));
      default -> words.set(at, "\u001B[2J\uD83D\uDE00" + word);
    }
    assertReadOrRefusedWithItsPlace(String.join(" ", words));
  }

  @Property(seed = "1", tries = 300, edgeCases = EdgeCasesMode.NONE)
  @Tag("exhaustive")
  void andOrAndNotObeyTheirLaws(
      @ForAll("predicates") String a, @ForAll("predicates") String b, @ForAll("claims") String c) {
    String notA = meaning("not (" + a + ")");
    assertEquals(meaning(a).replace('0', 'x').replace('1', '0').replace('x', '1'), notA);
    assertEquals(meaning(a), meaning("not not (" + a + ")"));
    assertEquals(
        meaning("not ((%s) and (%s))".formatted(a, b)),
        meaning("not (%s) or not (%s)".formatted(a, b)));
    assertEquals(
        meaning("(%s) and (%s) or (%s) and (%s)".formatted(a, b, a, c)),
        meaning("(%s) and ((%s) or %s)".formatted(a, b, c)));
    assertEquals(meaning("(%s) or (%s)".formatted(a, b)), meaning("(%s) or (%s)".formatted(b, a)));
    assertEquals(
        "0".repeat(STATES.size()), meaning("%s and not %s".formatted(c, c)), "a contradiction");
  }

  @Property(seed = "1", tries = 1000)
  void anyTextIsReadOrRefused(@ForAll String text) {
    assertReadOrRefusedWithItsPlace(text);
  }

  @Property(seed = "1", tries = 500, edgeCases = EdgeCasesMode.NONE)
  void anyWordsAreReadOrRefused(@ForAll("jumbles") String text) {
    assertReadOrRefusedWithItsPlace(text);
  }

  @Provide
  Arbitrary<String> jumbles() {
    return Arbitraries.of(
            "r0 r1 any c1 message MDiscover Accept about from to saying yes is not and or ( ) , ? 0 1 /a / sees as owns aborted on died of Audit at frozen RestInv holds fails OwnershipProp"
                .split(" ", -1))
        .list()
        .ofMaxSize(12)
        .map(words -> String.join(" ", words));
  }
}
