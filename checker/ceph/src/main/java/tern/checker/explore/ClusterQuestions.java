package tern.checker.explore;

import io.vavr.collection.TreeMap;
import java.util.List;
import java.util.function.BiFunction;
import tern.engine.system.Question;
import tern.engine.system.Question.Kind;
import tern.engine.system.Question.Scope;
import tern.kernel.Mds;
import tern.kernel.Rank;
import tern.kernel.client.ClientState;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.invariant.Check;
import tern.kernel.invariant.Invariants;
import tern.kernel.invariant.Property;
import tern.kernel.session.Client;

/// Converts the kernel's properties to [Question]s, which the explorer evaluates on a
/// [ClusterSystem].
public final class ClusterQuestions {
  private final Model model;

  private ClusterQuestions(Model model) {
    this.model = model;
  }

  /// Returns all of the kernel's properties as questions for the explorer to evaluate, in the order
  /// of [Invariants#all].
  public static List<Question<Cluster, Member>> all(Model model) {
    var questions = new ClusterQuestions(model);
    return Invariants.all().map(questions::of).asJava();
  }

  private Question<Cluster, Member> of(Property property) {
    return new Question<>(property.name(), kind(property), scope(property));
  }

  private static Kind kind(Property property) {
    return switch (property.kind()) {
      case INV -> Kind.INVARIANT;
      case PROP -> Kind.STEP;
      case REACH -> Kind.REACH;
    };
  }

  private Scope<Cluster, Member> scope(Property property) {
    // A node that a property ignores must neither violate an invariant nor reach a goal.
    boolean ifIgnored = property.kind() != Property.Kind.REACH;
    return switch (property.check()) {
      case Check.OfRank(var test) ->
          new Question.OfNode<>(member ->
              member instanceof Member.AtRank at ? test.test(model, at.mds()) : ifIgnored);
      case Check.OfEach(var ofRank, var ofClient) ->
          new Question.OfNode<>(member ->
              switch (member) {
                case Member.AtRank at -> ofRank.test(model, at.mds());
                case Member.AtClient at -> ofClient.test(model, at.state());
                default -> ifIgnored;
              });
      case Check.Joint joint -> new Question.OfNodes<>(view(joint));
      case Check.WhenQuiet(var joint) -> new Question.WhenQuiet<>(view(joint));
      case Check.OfClient(var test) ->
          new Question.OfNode<>(member ->
              member instanceof Member.AtClient at ? test.test(model, at.state()) : ifIgnored);
      case Check.AtRest _ -> new Question.AtRest<>();
      case Check.OfRankAtRest(var test) ->
          new Question.OfNodeAtRest<>(
              member -> !(member instanceof Member.AtRank at) || test.test(model, at.mds()));
      case Check.OfSteps<?> steps -> steps(steps);
    };
  }

  private Question.View<Member, Boolean> view(Check.Joint check) {
    return switch (check) {
      case Check.OfRanks<?> ranks -> ranksView(ranks);
      case Check.OfClients<?> clients -> clientsView(clients);
    };
  }

  private <V> Question.View<Member, Boolean> ranksView(Check.OfRanks<V> check) {
    return new Question.View<>(
        member -> partOf(check.view(), member), views -> check.test().test(model, byRank(views)));
  }

  private <V> Question.View<Member, Boolean> clientsView(Check.OfClients<V> check) {
    return new Question.View<>(
        member ->
            member instanceof Member.AtClient at
                ? Member.AtClient.quiet(at.client(), at.state())
                : partOf((model, m) -> check.ofRank().apply(model, m), member),
        views -> check.test().test(model, byRank(views), clients(views)));
  }

  private static TreeMap<Client, ClientState> clients(List<?> views) {
    TreeMap<Client, ClientState> clients = TreeMap.empty();
    for (var view : views) {
      if (view instanceof Member.AtClient(var c, var k, _, _, _, _)) {
        clients = clients.put(c, k);
      }
    }
    return clients;
  }

  private <V> Scope<Cluster, Member> steps(Check.OfSteps<V> check) {
    return new Question.OfSteps<>(
        new Question.View<>(
            member -> partOf(check.view(), member),
            views -> check.start().test(model, byRank(views))),
        (before, after) -> check.step().test(model, byRank(before), byRank(after)));
  }

  /// Returns the part of a node that a property of ranks reads.
  private <V> Object partOf(BiFunction<Model, Mds, V> view, Member member) {
    return member instanceof Member.AtRank at
        ? new RankView(at.mds().rank(), view.apply(model, at.mds()))
        : NOT_LOOKED_AT;
  }

  /// The part of a rank's state that a property reads.
  private record RankView(Rank rank, Object view) {}

  private static final Object NOT_LOOKED_AT = "the monitor, or a client";

  @SuppressWarnings("unchecked") // views come from the check that they are given to
  private static <V> TreeMap<Rank, V> byRank(List<?> views) {
    TreeMap<Rank, V> byRank = TreeMap.empty();
    for (var view : views) {
      if (view instanceof RankView(var rank, var seen)) {
        byRank = byRank.put(rank, (V) seen);
      }
    }
    return byRank;
  }
}
