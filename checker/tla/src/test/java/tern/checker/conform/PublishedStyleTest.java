package tern.checker.conform;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.checker.engine.Step;
import tern.harness.StateMachine;
import tern.tla.tlc.TlcJar;

/// Compares a class with a spec that has model values, tuples, tags of its own, a library and a
/// configuration elsewhere.
final class PublishedStyleTest {
  private static final String MODULE =
      """
      ---- MODULE Post ----
      EXTENDS Naturals, TLC, Stamps
      CONSTANTS Towns, Nobody, Weights
      VARIABLES box, van
      Init == box = [t \\in Towns |-> {}] /\\ van = <<>>
      Load(p) == van = <<>> /\\ van' = <<p>> /\\ UNCHANGED box
      Deliver ==
        /\\ van # <<>> /\\ van' = <<>>
        /\\ box' = [box EXCEPT ![van[1][1]] = @ \\cup {Stamp(van[1][2])}]
      Next == Deliver \\/ \\E p \\in Towns \\X Weights : Load(p)
      Spec == Init /\\ [][Next]_<<box, van>>
      Light == 0..1
      Mirror == Permutations(Towns)
      Boxes == box
      ====
      """;
  private static final String STAMPS =
      """
      ---- MODULE Stamps ----
      Stamp(w) == IF w = 0 THEN [mtype |-> "1a"] ELSE [mtype |-> "2a", weight |-> w]
      ====
      """;
  private static final String CONFIG =
      """
      SPECIFICATION Spec
      CONSTANTS Towns = {east, (* of the river *) west} \\* model values
                Nobody = Nobody  Weights <- Light
      SYMMETRY Mirror
      VIEW Boxes
      """;

  @TempDir private Path directory;
  private Path config;

  enum Town {
    east,
    west
  }

  enum Capital {
    EAST,
    WEST
  }

  record Parcel(Object town, int weight) {}

  sealed interface Item {}

  record Card() implements Item {}

  record Packet(int weight) implements Item {}

  record State(Map<Object, Set<Item>> box, List<Parcel> van) {}

  record Load(Parcel parcel) {}

  record Deliver() {}

  /// The protocol of the spec, in which a packet gains `excess` on delivery.
  record Post(List<?> towns, int excess) implements StateMachine<State, Record> {
    @Override
    public State initial() {
      return new State(
          towns.stream().collect(Collectors.toUnmodifiableMap(it -> it, it -> Set.of())),
          List.of());
    }

    @Override
    public List<Step<State, Record>> steps(State now) {
      var steps = new ArrayList<Step<State, Record>>();
      for (var parcel : now.van) {
        var item = parcel.weight == 0 ? new Card() : new Packet(parcel.weight + excess);
        var box = new HashMap<>(now.box);
        box.merge(
            parcel.town,
            Set.of(item),
            (old, more) ->
                Stream.concat(old.stream(), more.stream()).collect(Collectors.toUnmodifiableSet()));
        steps.add(new Step<>(new Deliver(), new State(Map.copyOf(box), List.of())));
      }
      for (var town : now.van.isEmpty() ? towns : List.of()) {
        for (var parcel : List.of(new Parcel(town, 0), new Parcel(town, 1))) {
          steps.add(new Step<>(new Load(parcel), new State(now.box, List.of(parcel))));
        }
      }
      return steps;
    }
  }

  @BeforeEach
  void write() throws IOException {
    Files.writeString(directory.resolve("Post.tla"), MODULE);
    Files.writeString(directory.resolve("Post.cfg"), "not this one");
    var other = Files.createDirectory(directory.resolve("other files"));
    Files.writeString(other.resolve("Stamps.tla"), STAMPS);
    config = Files.writeString(other.resolve("Small.cfg"), "\uFEFF" + CONFIG.replace("\n", "\r\n"));
  }

  private SameGraph<State, Record> comparison(Object[] towns, int excess) {
    return SameGraph.of(new Post(List.of(towns), excess), directory.resolve("Post.tla"))
        .config(config)
        .library(directory.resolve("other files"));
  }

  @Test
  @Tag("exhaustive")
  void theGraphsAreEqualWithoutSymmetryAndView() {
    var certificate = comparison(Town.values(), 0).require();
    assertEquals(16 * 5, certificate.states());
    assertEquals(Map.of("Deliver", 64L, "Load", 64L), certificate.kernelActions());
    assertEquals(certificate.specActions(), certificate.kernelActions());
    assertEquals(
        List.of(
            "Small.cfg:4: SYMMETRY Mirror was left out: all states were compared and checked, also symmetric ones",
            "Small.cfg:5: VIEW Boxes was left out: states were compared and checked by all their variables",
            "the component towns sets no constant, since Towns differs from it in case",
            "in the spec, the record Card is [mtype |-> \"1a\"]",
            "in the spec, the record Packet is [mtype |-> \"2a\", weight |-> weight]",
            "in the spec, the record Parcel is <<town, weight>>",
            "the library was " + directory.resolve("other files")),
        certificate.scope().notes());
  }

  @Test
  @Tag("exhaustive")
  void aDifferenceIsReportedInTheNotationOfTheSpec() {
    var comparison = comparison(new String[] {"east", "west"}, 1);
    var message = Failures.text(assertThrows(AssertionError.class, comparison::require));
    var story =
        """
           1  Load(<<"east", 1>>)
        Then Deliver gives different states:
          elements of box.east on one side only: spec {[mtype |-> "2a", weight |-> 1]}, class {[mtype |-> "2a", weight |-> 2]}
        """;
    assertTrue(message.contains(story), message);
  }

  @Test
  @Tag("exhaustive")
  void aPropertyOfTheSpecIsCheckedInTheStatesThatItsViewHides() throws IOException {
    Files.writeString(
        directory.resolve("Post.tla"), MODULE.replace("====", "Parked == van = <<>>\n===="));
    Files.writeString(config, CONFIG + "INVARIANT Parked");
    var message = assertThrows(AssertionError.class, comparison(Town.values(), 0)::require) + "";
    assertTrue(message.contains("Parked is violated in the spec."), message);
  }

  @Test
  @Tag("exhaustive")
  void aDifferenceInCaseIsPointedOut() {
    var message =
        Failures.text(assertThrows(AssertionError.class, comparison(Capital.values(), 0)::require));
    assertTrue(
        message.contains("\"east\" in the spec and \"EAST\" in the class differ only in case"),
        message);
  }

  @Test
  void theChosenTlcIsRun() throws IOException {
    var jar = Files.copy(TlcJar.bundled().path(), directory.resolve("tla2tools.jar"));
    var comparison = comparison(Town.values(), 0).tlc(jar);
    assertEquals(16 * 5, comparison.require().states());
    Files.delete(jar);
    assertThrows(RuntimeException.class, comparison::require);
  }
}
