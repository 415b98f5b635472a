package tern.kernel.invariant;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vavr.collection.Vector;
import org.junit.jupiter.api.Test;
import tern.kernel.invariant.Property.Kind;
import tern.kernel.invariant.SpecTexts.PropertyText;

/// Tests that each property has the same text in [Invariants] and in the spec.
final class InvariantsTest {
  @Test
  void mustHoldMatchesTheModuleProperties() {
    assertSame(
        SpecTexts.ofProperties().sortBy(PropertyText::name),
        Invariants.mustHold().sortBy(Property::name));
  }

  @Test
  void mustBeFoundMatchesTheModuleReachabilityInOrder() {
    assertSame(SpecTexts.ofModule("Reachability"), Invariants.mustBeFound());
  }

  @Test
  void theNameOfEachPropertyShowsItsKind() {
    assertEquals(
        Vector.empty(),
        Invariants.all().filter(property -> kindOf(property.name()) != property.kind()));
  }

  private static Kind kindOf(String name) {
    return name.startsWith("Reach") ? Kind.REACH : name.endsWith("Inv") ? Kind.INV : Kind.PROP;
  }

  private static void assertSame(Vector<PropertyText> spec, Vector<Property> kernel) {
    assertEquals(lines(spec), lines(kernel.map(InvariantsTest::textOf)));
  }

  private static PropertyText textOf(Property property) {
    return new PropertyText(property.name(), property.sentence(), property.withoutIt());
  }

  /// Formats one property on each line, so that a failure shows which property differs.
  private static String lines(Vector<PropertyText> all) {
    return all.map(
            text -> text.name() + ": " + text.sentence() + " Without it: " + text.withoutIt())
        .mkString("\n");
  }
}
