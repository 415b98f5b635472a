package tern.harness.page;

import java.time.Duration;
import java.util.List;
import tern.checker.engine.StateGraph;
import tern.harness.Check;
import tern.harness.PageJson.Claim;
import tern.harness.PageJson.Lasso;
import tern.harness.PageTrail;
import tern.harness.Property;
import tern.harness.Result;

/// Lists a protocol's properties for the browser page, with any verdicts on liveness.
record PageClaims<S, N, M, E>(TitledGraph<S, N, M, E> graph) {
  boolean hasLiveness() {
    return graph.states().allProperties().stream().anyMatch(it -> it.kind().isLiveness());
  }

  List<Claim> undecided() {
    return graph.states().allProperties().stream().map(Claim::undecided).toList();
  }

  /// Returns the properties with the verdicts on liveness, given all states of the protocol.
  List<Claim> decidedIn(StateGraph<S, E> explored, Duration time) {
    var result =
        Check.of(graph.protocol())
            .only(it -> it.kind().isLiveness())
            .maxTime(time)
            .searchedBy((space, explorer, limits, progress) -> explored)
            .run();
    return graph.states().allProperties().stream().map(it -> claim(it, result)).toList();
  }

  private Claim claim(Property<S> property, Result<S, E> result) {
    if (!property.kind().isLiveness() || result.undecided().contains(property.name())) {
      return Claim.undecided(property);
    }
    for (var violation : result.violations()) {
      if (violation.property().equals(property.name())) {
        var trail = PageTrail.of(graph.states(), violation.withCycle());
        var titles = graph.titlesFrom(graph.root(), trail);
        return Claim.violated(property, new Lasso(titles, violation.cycle().size()));
      }
    }
    return Claim.holding(property);
  }
}
