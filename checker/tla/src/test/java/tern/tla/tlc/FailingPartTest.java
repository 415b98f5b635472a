package tern.tla.tlc;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.checker.value.Value;
import tern.testing.TestSeed;
import tern.tla.trace.ValueReader;

/// Tests the line that names the false part of an invariant.
@Tag("seeded")
final class FailingPartTest {
  private static final String BEHAVIOUR = "Spec == x = 0 /\\ [][x' = x]_x\n";
  private static final Pattern LINE =
      Pattern.compile(
          "Own\\.tla:(?<line>\\d+)  (?<left>\\S+) (?<sign>\\S+) (?<right>.+)  is false (?<values>.+)");

  @TempDir Path directory;

  @Test
  void thePartHasItsVariablesAndValues() throws IOException {
    var definitions =
        """
        Entry == [term : 0..2, by : {"a"}]
        Small(v) == v.term < 3
        Replaced == [term : {}, by : {}]
        Named == x.log \\in Seq(Entry)
        Passed == \\A i \\in DOMAIN x.log : Small(x.log[i])
        Counted == Len(SelectSeq(x.log, LAMBDA e : e.by = x.leader)) < 2
        Either == x.leader = "b" \\/ x.log[1].term = 0
        Never == x.leader = "a" => FALSE
        NoneLate == ~\\E e \\in {x.log[1], x.log[2]} : e.term > 2
        Domain == x.log \\in [{1} -> Entry]
        Other == x.log[2] \\in Replaced
        Inner == INSTANCE Inner
        Instanced == Inner!Led
        Broken == x.log[3].term = 0
        Late(i) == i > x.log[1].term
        Hidden == \\A i \\in {12} : Late(i - 11)
        Few == {s \\in SUBSET (1..30) : s = {}}
        Lazy == DOMAIN x.log \\in Few
        Nested == <<DOMAIN x.log>> \\in Seq(Few)
        Same == \\A i \\in {0} : Late(i)
        Costly == \\A a, b, c \\in 1..10000 : a + b + c > Len(x.log)
        Unless(test) == x.leader = "b" \\/ (x.leader = "c" /\\ test /\\ Costly)
        Guarded == Unless(Costly)
        Cost[i \\in 1..2] == IF i = 1 THEN Len(x.log) ELSE Costly
        Applied == \\E i \\in {1} : Cost[i] = 0
        Local == \\A i \\in 1..2 : LET e == x.log[i] IN e.term < 3
        Bullets == \\/ /\\ x.leader = "b" \\/ x.leader = "a"
                      /\\ x.log = <<>>
                   \\/ FALSE
        UpTo(i) == [term : 0..i, by : {"a"}]
        Clashing == \\A i \\in {2} : x.log[i] \\in UpTo(i - 1)
        Agreeing == \\A i \\in {2} : x.log[i] \\in UpTo(i)
        Within == (LET I == INSTANCE Inner WITH x <- [leader |-> "c"] IN I!Led) \\/ x.leader = "b"
        """;
    var state =
        "[x |-> [leader |-> \"a\", log |-> <<[term |-> 1, by |-> \"a\"], [term |-> 3, by |-> \"a\"]>>]]";
    Files.writeString(
        directory.resolve("Inner.tla"),
        "---- MODULE Inner ----\nVARIABLE x\nLed == x.leader = \"b\"\n====");
    var spec = Specs.own(directory, BEHAVIOUR + definitions, "CONSTANT Replaced <- Entry");
    try (var service = SpecService.open(Specs.TLC, spec, 1)) {
      var parts = new FailingParts(() -> service);
      var names =
          List.of(
              "Named",
              "Passed",
              "Counted",
              "Either",
              "Never",
              "NoneLate",
              "Domain",
              "Other",
              "Instanced",
              "Broken",
              "Hidden",
              "Same",
              "Lazy",
              "Nested",
              "Guarded",
              "Applied",
              "Local",
              "Bullets",
              "Clashing",
              "Agreeing",
              "Within");
      assertEquals(
          """
          Own.tla:5  x.log[2].term \\in 0..2  is false where x.log[2].term = 3
          Own.tla:6  v.term < 3  is false for v = [term |-> 3, by |-> "a"], where v.term = 3
          Own.tla:10  Len(SelectSeq(x.log, LAMBDA e : e.by = x.leader)) < 2  is false \
          where Len(SelectSeq(x.log, LAMBDA e : e.by = x.leader)) = 2, \
          x.log = <<[term |-> 1, by |-> "a"], [term |-> 3, by |-> "a"]>>, x.leader = "a"
          Own.tla:11  x.leader = "b" \\/ x.log[1].term = 0  is false where x.leader = "a", x.log[1].term = 1
          Own.tla:12  x.leader = "a" => FALSE  is false where x.leader = "a"
          Own.tla:13  ~(e.term > 2)  is false for e = [term |-> 3, by |-> "a"] in {x.log[1], x.log[2]}, where e.term = 3
          Own.tla:14  DOMAIN x.log = {1}  is false where DOMAIN x.log = 1..2
          Own.tla:5  x.log[2].term \\in 0..2  is false where x.log[2].term = 3
          Inner.tla:3  x.leader = "b"  is false where x.leader = "a"
          none
          Own.tla:19  i > x.log[1].term  is false for i = 1, where x.log[1].term = 1
          Own.tla:19  i > x.log[1].term  is false for i = 0, where x.log[1].term = 1
          Own.tla:22  DOMAIN x.log \\in Few  is false where DOMAIN x.log = 1..2, x.log = <<[term |-> 1, by |-> "a"], [term |-> 3, by |-> "a"]>>
          Own.tla:23  (<<DOMAIN x.log>>)[1] \\in Few  is false where (<<DOMAIN x.log>>)[1] = 1..2
          Own.tla:26  x.leader = "b" \\/ (x.leader = "c" /\\ test /\\ Costly)  is false where x.leader = "a"
          Own.tla:29  \\E i \\in {1} : Cost[i] = 0  is false
          Own.tla:30  e.term < 3  is false for i = 2, where e.term = 3
          Own.tla:31  ((x.leader = "b" \\/ x.leader = "a") /\\ (x.log = <<>>)) \\/ (FALSE)  is false \
          where x.leader = "a", x.log = <<[term |-> 1, by |-> "a"], [term |-> 3, by |-> "a"]>>
          Own.tla:34  the part that begins here fails
          Own.tla:34  x.log[i].term \\in 0..i  is false for i = 2, where x.log[i].term = 3, 0..i = 0..2
          Own.tla:37  (LET I == INSTANCE Inner WITH x <- [leader |-> "c"] IN I!Led) \\/ x.leader = "b"  is false where x.leader = "a"
          """,
          names.stream()
              .map(it -> parts.find(it, ValueReader.parse(state)).orElse("none") + "\n")
              .collect(joining()));
    }
  }

  @Test
  @Tag("exhaustive")
  void thePartIsThatOfTheSpecThatTheSearchHasLoaded() throws IOException {
    var spec = Specs.own(directory, BEHAVIOUR + "Small == x < 3", "");
    try (var service = SpecService.open(Specs.TLC, spec, 1)) {
      var parts = new FailingParts(() -> service);
      Files.writeString(spec.module(), Files.readString(spec.module()).replace("x < 3", "x > 9"));
      var line = parts.find("Small", ValueReader.parse("[x |-> 3]"));
      assertTrue(line.orElseThrow().contains("x < 3  is false"), line::toString);
    }
  }

  @Test
  @Tag("exhaustive")
  void theNamedPartIsThePlantedOneAndIsFalseUnderItsValues() throws IOException {
    var random = new Random(TestSeed.VALUE);
    var cases =
        IntStream.range(0, 300).mapToObj(i -> new PlantedInvariant("P" + i, random)).toList();
    var definitions = new ArrayList<>(List.of(BEHAVIOUR));
    for (int i = 0; i < cases.size(); i++) {
      var falsehood = cases.get(i).falsehood(random.nextInt(6));
      definitions.addAll(cases.get(i).definitions);
      definitions.add("False" + i + " == " + falsehood);
      definitions.add("True" + i + " == " + cases.get(i).truth(3));
    }
    var spec = Specs.own(directory, String.join("\n", definitions), "");
    var source = Files.readAllLines(spec.module());
    try (var service = SpecService.open(Specs.TLC, spec, 1)) {
      var parts = new FailingParts(() -> service);
      for (int i = 0; i < cases.size(); i++) {
        var state = ValueReader.parse(cases.get(i).state());
        assertEquals(
            List.of(Value.of(true), Value.of(false)),
            service.values(List.of("True" + i, "False" + i), state));
        assertEquals(Optional.empty(), parts.find("True" + i, state));
        var text = parts.find("False" + i, state).orElseThrow();
        var part = LINE.matcher(text);
        assertTrue(part.matches(), text);
        var line = source.get(Integer.parseInt(part.group("line")) - 1);
        assertTrue(line.endsWith(PlantedInvariant.MARK + "P" + i), text + " is in " + line);
        int left = printedValue(part.group("left"), part.group("values"));
        assertEquals(cases.get(i).culprit, left, text);
        assertFalse(holds(left, part.group("sign"), part.group("right")), text);
        for (var name : cases.get(i).bound.entrySet()) {
          if (part.group("left").contains("[" + name.getKey() + "]")) {
            assertEquals(name.getValue(), printedValue(name.getKey(), text), text);
          } else {
            assertFalse(text.contains(name.getKey() + " "), text);
          }
        }
      }
    }
  }

  private static int printedValue(String expression, String values) {
    var equation = Pattern.compile(" " + Pattern.quote(expression) + " = (-?\\d+)").matcher(values);
    assertTrue(equation.find(), expression + " has no value in " + values);
    return Integer.parseInt(equation.group(1));
  }

  private static boolean holds(int left, String sign, String right) {
    return switch (sign) {
      case "<" -> left < Integer.parseInt(right);
      case "#" -> left != Integer.parseInt(right);
      case "\\in" -> List.of(right.split("[{}, ]+", -1)).contains(String.valueOf(left));
      default -> throw new AssertionError("no planted part has " + sign);
    };
  }
}
