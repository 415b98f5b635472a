package tern.checker.conform;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.checker.tlc.ActionCall;
import tern.checker.value.Difference;

/// A step that only one side of a comparison allows.
///
/// @param side the side that allows the step
/// @param action the step's action and parameters
/// @param nearest the other side's closest step of the same action; null if it has none
/// @param differences the differences between the successors of the two steps, with the spec's
///   values on the left and the Java side's on the right. If `nearest` is null, the list is empty,
///   except that in a comparison without names it has the changes that the step makes.
public record ExtraStep(
    Side side, ActionCall action, @Nullable ActionCall nearest, List<Difference> differences) {
  public ExtraStep {
    differences = List.copyOf(differences);
  }
}
