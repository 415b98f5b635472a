package tern.ceph.model.claims;

import tern.support.Excerpt;
import tern.tla.wire.Condition;
import tools.jackson.databind.node.ObjectNode;

/// A condition in a user's invariant that did not arise in a run. The invariant is true, but the
/// part that the condition guards was never evaluated.
public record Vacuity(String invariant, Condition condition) {
  private static final int MAX_TEXT_LENGTH = 120;

  /// Returns the warning, without a prefix.
  ///
  /// @param decided whether the run has visited every state
  String sentence(boolean decided) {
    var text = Excerpt.of(condition.text(), MAX_TEXT_LENGTH);
    var finding =
        switch (condition.kind()) {
          case ELEMENT ->
              "the set "
                  + text
                  + (decided ? " was always empty" : " was not seen to have an element");
          case KNOWN_STRING ->
              "it compares the string " + text + ", which neither the spec nor the model has";
          case FALSE -> text + (decided ? " was never false" : " was not seen to be false");
          case TRUE -> "the condition " + text + (decided ? " never arose" : " was not seen");
        };
    var calls = Excerpt.of(String.join(" and ", condition.calls()), MAX_TEXT_LENGTH);
    var claim =
        invariant
            + (decided && condition.kind() != Condition.Kind.KNOWN_STRING
                ? " is vacuous"
                : " may be vacuous");
    var where = calls.isEmpty() ? "at this place" : "at this place in " + calls;
    return "%s: a part of %s: %s, %s".formatted(condition.spot(), claim, where, finding);
  }

  /// Whether this warning already shows the text of another about the same invariant.
  boolean covers(Vacuity other) {
    return invariant.equals(other.invariant)
        && (condition.text() + condition.calls()).contains(other.condition.text());
  }

  void addTo(ObjectNode json, boolean decided) {
    json.put("invariant", invariant)
        .put("place", condition.spot().toString())
        .put("condition", condition.text())
        .put("decided", decided)
        .put("text", sentence(decided));
  }
}
