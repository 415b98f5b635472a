package tern.engine.actors;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tern.engine.system.Mistakes;
import tern.harness.Actor;
import tern.harness.ActorGroup;
import tern.harness.Address;

/// The actors of an `ActorSystem`: their groups, addresses and behaviours. Actor `i` is node `i`.
public final class Roster<M> {
  private final Map<String, ActorGroup<?>> groups = new LinkedHashMap<>();
  private final List<Address> addresses = new ArrayList<>();
  private final Map<String, Address> addressesByName = new HashMap<>();
  private final List<Actor<Object, M>> behaviours = new ArrayList<>();

  /// Adds actors with one behaviour, and returns their addresses.
  ///
  /// @param indices the [index][Address#index] of each new actor
  @SuppressWarnings("unchecked") // an actor gets only the states that it has returned
  List<Address> addActors(String name, IntStream indices, Actor<?, M> behaviour) {
    Mistakes.require(!groups.containsKey(name), "two actors are named " + name, "rename one");
    int first = addresses.size();
    indices.forEach(index -> {
      var address = new Address(name, index, addresses.size());
      var other = addressesByName.put(address.toString(), address);
      Mistakes.require(other == null, "two actors are named " + address, "rename one");
      addresses.add(address);
      behaviours.add((Actor<Object, M>) Objects.requireNonNull(behaviour, "actor"));
    });
    return List.copyOf(addresses.subList(first, addresses.size()));
  }

  /// Adds a group whose members have been [added][#addActors], and returns it.
  <S> ActorGroup<S> addGroup(ActorGroup<S> group) {
    groups.put(group.name(), group);
    return group;
  }

  /// Returns the number of actors.
  public int size() {
    return addresses.size();
  }

  /// Returns all addresses, by node.
  public List<Address> addresses() {
    return addresses;
  }

  public Address addressOf(int node) {
    return addresses.get(node);
  }

  public Collection<ActorGroup<?>> groups() {
    return groups.values();
  }

  Optional<Address> findAddress(String name) {
    return Optional.ofNullable(addressesByName.get(name));
  }

  Optional<ActorGroup<?>> findGroup(String name) {
    return Optional.ofNullable(groups.get(name));
  }

  public Actor<Object, M> behaviour(Address actor) {
    return behaviours.get(actor.node());
  }

  /// Whether an address is that of one of these actors.
  boolean contains(@Nullable Address address) {
    return address != null
        && address.node() >= 0
        && address.node() < addresses.size()
        && addresses.get(address.node()).equals(address);
  }
}
