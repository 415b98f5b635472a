package tern.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tern.checker.engine.Step;

/// Tests hosts that are equal whether their name is `db` or `DB`, although a lookup tells them
/// apart.
class HiddenDetailsTest {
  private record WithNote(String name, String note) {
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof WithNote it && name.equalsIgnoreCase(it.name);
    }

    @Override
    public int hashCode() {
      return name.toLowerCase(Locale.ROOT).hashCode();
    }
  }

  private static final class NotFinal {
    String name;

    NotFinal(String name) {
      this.name = name;
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof NotFinal it && name.equalsIgnoreCase(it.name);
    }

    @Override
    public int hashCode() {
      return name.toLowerCase(Locale.ROOT).hashCode();
    }
  }

  private static class Host {
    final int port = Integer.parseInt("80");

    String name() {
      return "";
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Host it && port == it.port;
    }

    @Override
    public int hashCode() {
      return port;
    }
  }

  private static final class WithHash extends Host {
    final int hash;

    WithHash(String name) {
      hash = name.hashCode();
    }
  }

  private static Host capturing(String name) {
    return new Host() {
      @Override
      String name() {
        return name;
      }
    };
  }

  private static Properties withDefault(String name) {
    var defaults = new Properties();
    defaults.setProperty("name", name);
    return new Properties(defaults);
  }

  record State<H>(List<H> host, String answer) {}

  private static <H> Machine<State<H>> lookup(Function<String, H> host, Function<H, String> name) {
    return new Machine<>(
        new State<>(List.of(), ""),
        now ->
            now.host.isEmpty()
                ? Stream.of("db", "DB")
                    .map(it ->
                        new Step<State<H>, Object>(it, new State<>(List.of(host.apply(it)), "")))
                    .toList()
                : Machine.go(new State<>(now.host, name.apply(now.host.getFirst()))));
  }

  static Stream<Machine<?>> lookups() {
    return Stream.of(
        lookup(it -> new WithNote(it, ""), WithNote::name),
        lookup(NotFinal::new, it -> it.name),
        lookup(WithHash::new, it -> it.hash == "db".hashCode() ? "db" : "DB"),
        lookup(HiddenDetailsTest::capturing, Host::name),
        lookup(HiddenDetailsTest::withDefault, it -> it.getProperty("name")));
  }

  @ParameterizedTest
  @MethodSource("lookups")
  void aSearchFindsTheDifference(Machine<State<?>> machine) {
    var result = Check.of(machine).always("Found", it -> !it.answer.equals("DB")).run();
    assertEquals(List.of("Found"), result.violations().stream().map(Violation::property).toList());
  }

  @ParameterizedTest
  @MethodSource("lookups")
  void theFuzzerFindsItWithEverySeed(Machine<State<?>> machine) {
    for (int seed = 0; seed < 8; seed++) {
      var fuzz = Fuzz.of(machine).always("Found", it -> !it.answer.equals("DB"));
      assertFalse(
          fuzz.seed(seed).steps(5).events(200).run().violations().isEmpty(), "seed " + seed);
    }
  }
}
