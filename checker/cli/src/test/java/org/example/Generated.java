package org.example;

import static tern.harness.Property.always;
import static tern.harness.Property.eventually;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Step;
import tern.harness.Property;
import tern.harness.SpecTag;
import tern.harness.StateMachine;

/// A random protocol, determined by `seed`. Its states lie on the levels 0 to [#TOP], and each step
/// leads one level up, or stays on the top level. States and events hold Java values of many kinds,
/// and one event often has several outcomes.
@SuppressWarnings("UnicodeInCode") // users name their events in their own language
public final class Generated {
  private static final int TOP = 3;
  private static final int WIDTH = 3;

  private static final List<String> TEXTS =
      List.of(
          "",
          " padded ",
          "Init",
          "null",
          "#set",
          "Ask",
          "Ask(1)",
          "Ask(1, 2)",
          "client 1 asks",
          "发送",
          "“quoted” \"twice\" \\u0022",
          "two\nlines\r\033[31m\u2028\u202e",
          "half \ud83d of 😀",
          "State 1: <Initial predicate>",
          "x".repeat(120));

  private static final List<@Nullable Object> ATOMS =
      Arrays.asList(
          null,
          true,
          1,
          1L,
          (short) 2,
          (byte) 3,
          Long.MIN_VALUE,
          5_000_000_000L,
          0.1,
          -0.0,
          Double.NaN,
          1e30f,
          'c',
          BigInteger.TEN.pow(30),
          new BigDecimal("1.50"),
          Duration.ofSeconds(3),
          Thread.State.NEW,
          Optional.empty(),
          io.vavr.control.Option.none());

  private Generated() {}

  private record Plain(int level, @Nullable Object value) {}

  private record Counted(int level, @Nullable Object traceStep) {}

  private sealed interface Choice {
    record Left(int level, @Nullable Object type) implements Choice {}

    record Right(int level, @Nullable Object type) implements Choice {}

    record Bare(int level) implements Choice {}
  }

  private record Send(@Nullable Object value) {}

  @SpecTag("Größe")
  private record Size(@Nullable Object länge) {}

  /// The protocol.
  public record Protocol(int seed) implements StateMachine<Object, Object> {
    private List<Object> level(int level) {
      var random = new SplittableRandom(31L * seed + level);
      return IntStream.range(0, WIDTH).mapToObj(_ -> state(level, random)).distinct().toList();
    }

    private Object state(int level, SplittableRandom random) {
      var value = value(random, 2);
      return switch (Math.floorMod(seed, 6)) {
        case 0 -> Arrays.asList(level, value);
        case 1 -> level + pick(TEXTS, random);
        case 2 -> new Counted(level, value);
        case 3 ->
            pick(
                List.of(
                    new Choice.Left(level, value),
                    new Choice.Right(level, value),
                    new Choice.Bare(level)),
                random);
        default -> new Plain(level, value);
      };
    }

    private int levelOf(Object state) {
      return IntStream.rangeClosed(0, TOP)
          .filter(it -> level(it).contains(state))
          .findFirst()
          .orElseThrow();
    }

    @Override
    public Object initial() {
      return level(0).getFirst();
    }

    @Override
    public List<Object> initialStates() {
      return new SplittableRandom(seed).nextBoolean() ? level(0) : List.of(initial());
    }

    @Override
    public List<Step<Object, Object>> steps(Object state) {
      int level = levelOf(state);
      var random = new SplittableRandom(seed + 1000L * level + level(level).indexOf(state));
      var events = List.of(event(random), event(random), event(random));
      var steps = new ArrayList<Step<Object, Object>>();
      for (var next : level(Math.min(TOP, level + 1))) {
        steps.add(new Step<>(pick(events, random), next));
      }
      return steps;
    }

    @Override
    public List<Property<Object>> properties() {
      int limit = new SplittableRandom(~seed).nextInt(10) == 0 ? 0 : TOP;
      return List.of(
          always("Low", state -> levelOf(state) < limit),
          eventually("Bottom", state -> levelOf(state) == 0));
    }
  }

  private static Object event(SplittableRandom random) {
    return switch (random.nextInt(5)) {
      case 0 -> pick(TEXTS, random);
      case 1 -> pick(List.of(Thread.State.values()), random);
      case 2 -> new Size(value(random, 1));
      default -> new Send(value(random, 2));
    };
  }

  private static @Nullable Object value(SplittableRandom random, int depth) {
    return switch (random.nextInt(depth == 0 ? 2 : 10)) {
      case 0 -> ATOMS.get(random.nextInt(ATOMS.size()));
      case 1 -> pick(TEXTS, random);
      case 2 -> Arrays.asList(value(random, depth - 1), value(random, depth - 1));
      case 3 -> Set.copyOf(List.of(some(random, depth), some(random, depth)));
      case 4 -> Map.of(some(random, depth), some(random, depth));
      case 5 -> Optional.of(some(random, depth));
      case 6 -> io.vavr.Tuple.of(some(random, depth), io.vavr.control.Option.of(1L));
      case 7 -> new Choice.Left(0, value(random, depth - 1));
      default -> value(random, 0);
    };
  }

  private static Object some(SplittableRandom random, int depth) {
    var value = value(random, depth - 1);
    return value == null ? 0 : value;
  }

  private static <T> T pick(List<T> all, SplittableRandom random) {
    return all.get(random.nextInt(all.size()));
  }
}
