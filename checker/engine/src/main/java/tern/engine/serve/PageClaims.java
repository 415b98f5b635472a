package tern.engine.serve;

import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import tern.engine.explore.StateGraph;
import tern.engine.page.PageJson.Claim;
import tern.engine.page.PageJson.Lasso;
import tern.engine.page.PageTrail;
import tern.engine.system.SpecBacked;
import tern.harness.Check;
import tern.harness.Property;
import tern.harness.Result;

/// Lists a protocol's properties for the browser page, with any verdicts on liveness.
record PageClaims<S, N, M, E>(TitledGraph<S, N, M, E> graph) {
  boolean hasLiveness() {
    return graph.states().allProperties().stream().anyMatch(it -> it.kind().isLiveness());
  }

  List<Claim> undecided() {
    return claims(Claim::undecided);
  }

  /// Returns the properties with the verdicts on liveness, given all states of the protocol.
  List<Claim> decidedIn(StateGraph<S, E> explored, Duration time) {
    var result =
        Check.of(graph.protocol())
            .only(it -> it.kind().isLiveness())
            .maxTime(time)
            .searchedBy((space, explorer, limits, progress) -> explored)
            .run();
    return claims(it -> claim(it, result));
  }

  /// Returns a claim for each property, and then those of a spec that only TLC can check.
  private List<Claim> claims(Function<Property<S>, Claim> claim) {
    var unchecked =
        graph.protocol() instanceof SpecBacked<?> it ? it.uncheckedProperties() : List.<String>of();
    return Stream.concat(
            graph.states().allProperties().stream().map(claim),
            unchecked.stream().map(Claim::unchecked))
        .toList();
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
