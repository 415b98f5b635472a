package tern.ceph;

import java.util.List;
import tern.binding.CommandResult;
import tern.binding.Detail;
import tern.engine.report.Paper;
import tern.engine.text.Warning;
import tern.engine.verdict.Judgement;
import tern.engine.verdict.Skips;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// The result of a liveness check of one model that a limit has ended.
///
/// @param isOutOfTime whether the limit was that of time, rather than of memory
public record UnfinishedLiveness(CephBinding binding, boolean isOutOfTime, Skips skips)
    implements CommandResult {
  @Override
  public Judgement judgement() {
    var limit =
        isOutOfTime
            ? "ran out of time; raise the limit with --time"
            : "ran out of memory; enlarge the heap with TERN_OPTS=-Xmx..., or use a smaller model";
    var doubt =
        Warning.unfinished("%s (%s) %s".formatted(binding.name(), binding.protocol(), limit));
    return new Judgement(/* isViolated= */ false, List.of(doubt), skips);
  }

  @Override
  public String text(Paper paper, Detail detail) {
    return CommandResult.text(judgement().lines());
  }

  @Override
  public ObjectNode json() {
    return binding.identify(JsonNodeFactory.instance.objectNode()).put("complete", false);
  }
}
