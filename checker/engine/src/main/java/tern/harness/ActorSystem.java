package tern.harness;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import tern.checker.engine.Effect;
import tern.checker.engine.Link;
import tern.checker.engine.Move;
import tern.checker.engine.NodeSystem;
import tern.engine.Internal;
import tern.engine.actors.ActorDeclarations;
import tern.engine.actors.ActorNodes;
import tern.engine.actors.ActorState;
import tern.engine.actors.ActorWorld;
import tern.engine.actors.DeferredFailure;

/// A protocol as [Actor]s that exchange messages. Implement [#define], usually in a record whose
/// components are the protocol's constants. The other methods present each actor as a node of a
/// [NodeSystem], so the result goes wherever a protocol does. Do not override them.
///
/// ```java
/// record Locks(int clients) implements ActorSystem<Message> {
///   public void define(Actors<Message> system) {
///     system.add("server", new Server());
///     var all = system.add("client", clients, new Client());
///     system.always("Exclusive", world -> world.count(all, Phase.HOLDING) <= 1);
///   }
/// }
///
/// Check.of(new Locks(3)).requireHolds();
/// ```
///
/// @param <M> a message
@FunctionalInterface
public interface ActorSystem<M>
    extends NodeSystem<World<M>, ActorState, Envelope<M>, ActorEvent>,
        Promises<World<M>>,
        Assumes<World<M>>,
        SpecMapping<World<M>, ActorEvent> {

  /// Declares the actors, the network, the faults and the properties. This method must be pure.
  void define(Actors<M> system);

  private ActorNodes<M> built() {
    return ActorNodes.of(this);
  }

  private ActorDeclarations<M> declared() {
    return built().actors();
  }

  @Internal
  @Override
  default List<ActorState> nodes() {
    return starts().getFirst();
  }

  @Internal
  @Override
  default List<List<ActorState>> starts() {
    return built().starts();
  }

  @Override
  default List<Effect.Send<Envelope<M>>> inFlightAtStart(int start) {
    return built().inFlightAtStart(start);
  }

  @Override
  default List<Link> links() {
    return built().links();
  }

  @Override
  default List<Integer> purse() {
    return declared().budgets().sizes();
  }

  @Override
  default String budgetName(int budget) {
    return declared().budgets().names().get(budget);
  }

  @Internal
  @Override
  default List<Move<ActorState, Envelope<M>, ActorEvent>> moves(int node, ActorState value) {
    return built().moves(node, value);
  }

  @Internal
  @Override
  default List<Move<ActorState, Envelope<M>, ActorEvent>> receive(
      int link, ActorState value, Envelope<M> message, int place) {
    return built().receive(value, message);
  }

  @Internal
  @Override
  default ActorState told(int node, ActorState value, Object note) {
    if (note instanceof DeferredFailure failure) {
      throw failure.rethrow();
    }
    return declared().histories().atNode(node).after(value, note);
  }

  @Override
  default String name(int node) {
    return isHiddenInDiagrams(node)
        ? declared().histories().atNode(node).name
        : declared().roster().addressOf(node).toString();
  }

  @Override
  default boolean isHiddenInDiagrams(int node) {
    return node >= declared().roster().size();
  }

  @Override
  default String action(ActorEvent event) {
    return event.action();
  }

  @Internal
  @Override
  default World<M> state(
      List<ActorState> nodes, List<List<Envelope<M>>> links, List<Integer> purse) {
    return new ActorWorld<>(declared(), nodes, links, purse);
  }

  @Override
  default List<Property<World<M>>> properties() {
    return declared().properties();
  }

  @Override
  default List<Fairness<?>> fairness() {
    return declared().fairness();
  }

  @Override
  default List<Predicate<World<M>>> bounds() {
    return declared().bounds();
  }

  @Override
  default Object specVariables(World<M> world) {
    return declared().specVariables(world);
  }

  @Override
  default Optional<Function<ActorEvent, ?>> specActions() {
    return declared().specActions();
  }
}
