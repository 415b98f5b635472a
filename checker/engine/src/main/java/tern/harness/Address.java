package tern.harness;

import tern.engine.Internal;

/// The address of an [Actor]. Addresses come from an [ActorGroup] or an [Actor.Context], may be
/// part of states and messages, and are ordered as their actors were added. In traces and in TLA+,
/// an address is its name as a string, such as `"server"` or `"client2"`.
///
/// @param group the name under which the actor was added
/// @param index the actor's number in its group, from 1; 0 for an actor that was added alone
/// @param node the actor's position in the whole system, from 0
public record Address(String group, int index, int node) implements Comparable<Address> {
  /// The [#index] of an actor that was added alone.
  @Internal public static final int ALONE = 0;

  @Override
  public int compareTo(Address other) {
    return Integer.compare(node, other.node);
  }

  @Override
  public String toString() {
    return index == ALONE ? group : group + index;
  }
}
