package tern.harness;

import java.util.List;
import tern.checker.engine.InvalidProtocolException;

/// The actors that were added to a system under one name: one actor, or several with the same
/// behaviour. A property reads their states from the [World] through the group.
///
/// @param symmetric whether the members are declared to be interchangeable
/// @param <S> the state of a member
@SuppressWarnings("UnusedTypeParameter") // it types the results of World
public record ActorGroup<S>(String name, List<Address> members, boolean symmetric) {
  public ActorGroup {
    members = List.copyOf(members);
  }

  /// Returns the address of the only member.
  ///
  /// @throws InvalidProtocolException if the group does not have exactly one member
  public Address address() {
    if (members.size() != 1) {
      throw new InvalidProtocolException(
          "%s is a group of %s actors, not one actor".formatted(name, members.size()),
          "choose one of its members");
    }
    return members.getFirst();
  }
}
