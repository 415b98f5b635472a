package tern.kernel.invariant;

import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;

/// An invariant, step property or reachability claim of the protocol.
///
/// TLA+: a definition of `Properties` or `Reachability`.
///
/// @param name the property's name in the spec
/// @param kind the kind of claim
/// @param sentence the property's meaning; empty if the name is self-explanatory
/// @param withoutIt the harm that a violation would cause; empty for [Kind#REACH]
/// @param check the test that decides the property
public record Property(String name, Kind kind, String sentence, String withoutIt, Check check) {
  /// The kind of claim that a property makes.
  public enum Kind {
    /// An invariant, which must hold in every state. TLA+: `...Inv`.
    INV,
    /// A step property, which must hold for every transition. TLA+: `...Prop`.
    PROP,
    /// A reachability claim, which must be true in some state. TLA+: `Reach...`.
    REACH
  }

  /// Whether the property is true in this state; for [Kind#PROP], whether a behaviour may start in
  /// this state.
  public boolean holds(Model model, Cluster cluster) {
    return switch (check) {
      case Check.OfRank(var test) when kind == Kind.REACH ->
          cluster.mds().valuesIterator().exists(m -> test.test(model, m));
      case Check.OfRank(var test) ->
          cluster.mds().valuesIterator().forAll(m -> test.test(model, m));
      case Check.OfEach(var ofRank, var ofClient) ->
          cluster.mds().valuesIterator().forAll(m -> ofRank.test(model, m))
              && cluster.clients().valuesIterator().forAll(k -> ofClient.test(model, k));
      case Check.Joint joint -> joint.holds(model, cluster);
      case Check.WhenQuiet quiet -> quiet.holds(model, cluster);
      case Check.OfClient(var test) when kind == Kind.REACH ->
          cluster.clients().valuesIterator().exists(k -> test.test(model, k));
      case Check.OfClient(var test) ->
          cluster.clients().valuesIterator().forAll(k -> test.test(model, k));
      case Check.AtRest(var test) -> test.test(model, cluster);
      case Check.OfRankAtRest rank -> rank.holds(model, cluster);
      case Check.OfSteps<?> steps -> steps.holds(model, cluster);
    };
  }

  /// Whether the property allows a transition. Only a property of [Kind#PROP] can forbid one.
  public boolean allows(Model model, Cluster before, Cluster after) {
    return switch (check) {
      case Check.OfSteps<?> steps -> steps.allows(model, before, after);
      case Check.OfRank _,
          Check.OfEach _,
          Check.Joint _,
          Check.WhenQuiet _,
          Check.OfClient _,
          Check.AtRest _,
          Check.OfRankAtRest _ ->
          true;
    };
  }
}
