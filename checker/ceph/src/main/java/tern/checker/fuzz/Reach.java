package tern.checker.fuzz;

import java.util.List;
import java.util.Map;
import tern.checker.engine.Census;
import tern.checker.engine.fuzz.Campaign;
import tern.checker.model.Manifest;
import tern.words.codec.EventCodec;

/// How much a campaign has reached of a model that was searched exhaustively.
///
/// @param actions those that the search has taken
public record Reach(Census census, Manifest.Expected searched, List<String> actions) {
  /// Nothing yet of what the manifest says.
  public static Reach of(Manifest.Entry entry, Manifest.Expected searched) {
    Map<String, Integer> names = new EventCodec().names();
    return new Reach(
        new Census(), searched, entry.reaches().stream().filter(names::containsKey).toList());
  }

  /// Whether every step was taken.
  public boolean isAll() {
    return census.steps() >= searched.transitions();
  }

  /// The actions that no walk has taken.
  public List<String> never(Campaign campaign) {
    return actions.stream().filter(action -> !campaign.hasTaken(action)).toList();
  }

  /// `41 % of its states, 63 % of its steps, these 2 actions never: ...`
  public String text(Campaign campaign) {
    var never = never(campaign);
    var missed =
        never.size() == 1
            ? "; 1 action never taken: "
            : "; " + never.size() + " actions never taken: ";
    return "%s%d %% of the model's states, %d %% of its steps%s"
        .formatted(
            census.isClosed() ? "at least " : "",
            100L * census.states() / searched.distinct(),
            100L * census.steps() / Math.max(1, searched.transitions()),
            never.isEmpty() ? "" : missed + String.join(", ", never));
  }
}
