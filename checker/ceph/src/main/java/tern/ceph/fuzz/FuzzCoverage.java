package tern.ceph.fuzz;

import java.util.List;
import java.util.Map;
import tern.ceph.codec.EventCodec;
import tern.ceph.model.file.Manifest;
import tern.engine.fuzz.CampaignStatistics;
import tern.engine.walk.Census;

/// The coverage of a fuzzing campaign, measured against an exhaustive search of the same model.
///
/// @param actions the actions that the exhaustive search took
public record FuzzCoverage(Census census, Manifest.Expected searched, List<String> actions) {
  /// Starts measuring the fuzzer's coverage of a model that is listed in `manifest.json`.
  public static FuzzCoverage of(Manifest.Entry entry, Manifest.Expected searched) {
    Map<String, Integer> names = new EventCodec().names();
    return new FuzzCoverage(
        new Census(), searched, entry.reaches().stream().filter(names::containsKey).toList());
  }

  /// Whether the campaign has taken every transition of the model.
  public boolean isAll() {
    return census.steps() == searched.transitions() && census.states() == searched.distinct();
  }

  /// Whether the campaign has reached more than the manifest records, as it does after an edit of
  /// the model or the kernel.
  public boolean isOutdated() {
    return census.steps() > searched.transitions() || census.states() > searched.distinct();
  }

  /// Returns the actions that no walk has taken.
  public List<String> never(CampaignStatistics campaign) {
    return actions.stream().filter(action -> !campaign.actions().contains(action)).toList();
  }

  /// Returns the coverage as text, such as `41 % of the model's states, 63 % of its steps`,
  /// followed by the actions never taken.
  public String text(CampaignStatistics campaign) {
    var never = never(campaign);
    var missed =
        never.size() == 1
            ? "; 1 action never taken: "
            : "; " + never.size() + " actions never taken: ";
    return "%s%s %% of the model's states, %s %% of its steps%s"
        .formatted(
            census.isClosed() ? "at least " : "",
            100L * census.states() / searched.distinct(),
            100L * census.steps() / Math.max(1, searched.transitions()),
            never.isEmpty() ? "" : missed + String.join(", ", never));
  }
}
