package tern.engine.actors;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.stream.Stream;
import tern.checker.engine.InvalidProtocolException;
import tern.harness.Actor;
import tern.harness.ActorGroup;
import tern.harness.Address;

/// The addresses of an `ActorSystem`, as one actor looks them up.
record ActorDirectory(Roster<?> roster, Address self) implements Actor.Directory {
  @Override
  public Address address(String name) {
    return roster
        .findAddress(name)
        .orElseThrow(() ->
            unknown("an actor", name, roster.groups().stream().flatMap(ActorDirectory::inBrief)));
  }

  @Override
  public List<Address> group(String name) {
    return roster
        .findGroup(name)
        .orElseThrow(() -> unknown("a group", name, roster.groups().stream().map(ActorGroup::name)))
        .members();
  }

  /// Returns the names of a group's members, as a range if there are more than two.
  private static Stream<String> inBrief(ActorGroup<?> group) {
    var all = group.members();
    return all.size() > 2
        ? Stream.of(all.getFirst() + " to " + all.getLast())
        : all.stream().map(Address::toString);
  }

  private InvalidProtocolException unknown(String kind, String name, Stream<String> known) {
    return new InvalidProtocolException(
        "%s asks for %s named %s".formatted(self, kind, name),
        "the system has " + known.collect(joining(", ")));
  }
}
