package tern.tla.tlc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.checker.value.Value;

/// Tests the repairs of the constants that a configuration defines.
final class ConstantRepairsTest {
  @Test
  void aConstantKeepsTheValueOfItsOperator(@TempDir Path directory) throws IOException {
    String definitions =
        """
        CONSTANT Key
        Drawn == RandomElement(1..1000000)
        Spec == x = Key /\\ [][UNCHANGED x]_x
        Same == x = Key /\\ x = Drawn
        """;
    var spec = Specs.own(directory, definitions, "CONSTANT Key <- Drawn");
    try (var tlc = SpecService.openForFewRequests(Specs.TLC, spec)) {
      assertEquals(
          List.of(Value.of(true)), tlc.values(List.of("Same"), tlc.initialStates().getFirst()));
    }
  }

  @Test
  void anOperatorMayBeGivenAsATable(@TempDir Path directory) throws IOException {
    String definitions =
        """
        CONSTANT Price(_)
        Spec == x = Price({1, 2}) /\\ [][UNCHANGED x]_x
        Total == x + Price({})
        """;
    var spec = Specs.own(directory, definitions, "CONSTANTS Price({2, 1}) = 5 Price({}) = 2");
    try (var tlc = SpecService.openForFewRequests(Specs.TLC, spec)) {
      assertEquals(
          List.of(Value.of(7)), tlc.values(List.of("Total"), tlc.initialStates().getFirst()));
    }
  }
}
