package tern.tla.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Random;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import tern.checker.value.Value;
import tern.support.UserError;

/// Checks that layout and order do not change the meaning of a configuration, and that invalid text
/// is rejected with a one-line message.
@Tag("seeded")
final class ConfigProperties {
  private static final List<String> BLANKS =
      List.of(" ", "\t", "\n", "  \\* a comment = {\n", " (* of two\n (* nested *) lines *) ");

  @Provide
  Arbitrary<Config> configs() {
    var names = Arbitraries.strings().alpha().ofMinLength(1).ofMaxLength(6).map(name -> "x" + name);
    Arbitrary<Value> simple =
        Arbitraries.oneOf(
            Arbitraries.integers().map(Value::of),
            Arbitraries.of(true, false).map(Value::of),
            Arbitraries.strings()
                .ascii()
                .ofMaxLength(5)
                .filter(ConfigProperties::isText)
                .map(Value::of));
    var values = Arbitraries.oneOf(simple, simple.list().ofMaxSize(3).map(Value::set));
    return Combinators.combine(
            Arbitraries.maps(names, values).ofMaxSize(5),
            names.list().ofMaxSize(3),
            names.list().ofMaxSize(3),
            Arbitraries.of(true, false))
        .as((constants, invariants, properties, deadlocks) ->
            new Config(
                new Config.Behaviours.Specification("Spec"),
                new LinkedHashMap<>(constants),
                invariants,
                properties,
                deadlocks));
  }

  private static boolean isText(String text) {
    return text.chars().allMatch(c -> c >= ' ' || "\n\r\t\f".indexOf(c) >= 0);
  }

  @Property(tries = 300, seed = "1")
  void aConfigurationSurvivesWritingAndParsing(@ForAll("configs") Config config) {
    assertEquals(config, Config.parse("m.cfg", config.text()));
  }

  @Property(tries = 300, seed = "2")
  void layoutAndKeywordSpellingDoNotChangeAConfiguration(
      @ForAll("configs") Config config, @ForAll long seed) {
    var random = new Random(seed);
    var sections = new ArrayList<>(List.of("SPECIFICATION Spec"));
    config
        .constants()
        .forEach((name, value) ->
            sections.add(either(random, "CONSTANT ", "CONSTANTS ") + name + "=" + value));
    sections.add(
        either(random, "INVARIANT ", "INVARIANTS ") + String.join(" ", config.invariants()));
    sections.add(
        either(random, "PROPERTY ", "PROPERTIES ") + String.join(" ", config.properties()));
    sections.add("CHECK_DEADLOCK " + (config.deadlocks() ? "TRUE" : "FALSE"));
    Collections.shuffle(sections, random);
    var text = new StringBuilder();
    for (var section : sections) {
      text.append(section).append(BLANKS.get(random.nextInt(BLANKS.size())));
    }
    var end = List.of("\n", "\r\n", "\r").get(random.nextInt(3));
    assertEquals(config, Config.parse("m.cfg", text.toString().replace("\n", end)));
  }

  private static String either(Random random, String one, String other) {
    return random.nextBoolean() ? one : other;
  }

  @Property(tries = 300, seed = "3")
  void aTruncatedValueIsRefusedWithItsPosition(
      @ForAll("configs") Config config, @ForAll long seed) {
    var whole = config.text() + "CONSTANT Last = {\"a\", \"b\"}";
    int cut = 1 + new Random(seed).nextInt("Last = {\"a\", \"b\"}".length() - 1);
    assertRefused(whole.substring(0, whole.length() - cut));
  }

  @Property(tries = 300, seed = "4")
  void aMisspeltKeywordIsRefusedWithItsPlace(@ForAll("configs") Config config) {
    assertRefused(config.text().replace("SPECIFICATION", "SPECIFICATON"));
    assertRefused(config.text() + "CONSTANS A = 1");
  }

  @Property(tries = 1000, seed = "5")
  void randomTextIsReadOrRefused(@ForAll String text, @ForAll("words") List<String> words) {
    for (var tried : List.of(text, String.join(" ", words))) {
      try {
        assertFalse(Config.parse("m.cfg", tried).text().isEmpty());
      } catch (UserError e) {
        assertOneLine(e);
      }
    }
  }

  @Provide
  Arbitrary<List<String>> words() {
    return Arbitraries.of(
            "SPECIFICATION",
            "INIT",
            "NEXT",
            "CONSTANT",
            "INVARIANT",
            "CHECK_DEADLOCK",
            "VIEW",
            "A",
            "B",
            "TRUE",
            "=",
            "<-",
            "{",
            "}",
            ",",
            "-1",
            "\"a\"",
            "(*",
            "*)",
            "\\*",
            "\n")
        .list()
        .ofMaxSize(12);
  }

  private static void assertRefused(String text) {
    assertOneLine(assertThrows(UserError.class, () -> Config.parse("m.cfg", text).text(), text));
  }

  private static void assertOneLine(UserError error) {
    var message = String.valueOf(error.getMessage());
    assertTrue(message.matches("m\\.cfg(:\\d+)?: [^\n\r]+") && message.length() < 300, message);
  }
}
