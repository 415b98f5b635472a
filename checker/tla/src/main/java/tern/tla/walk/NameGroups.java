package tern.tla.walk;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/// Groups the sources of steps, which are given by their indices, by the names of those steps. A
/// source may be a member of several groups.
final class NameGroups {
  private record Group(int index, String name, List<Integer> members, BitSet isMember) {}

  private final List<Group> groups = new ArrayList<>();
  private final Map<String, Group> byName = new HashMap<>();

  /// Adds a member to a group, and returns the group's index. Empty if it is a member already.
  OptionalInt add(String name, int member) {
    var group = byName.get(name);
    if (group == null) {
      group = new Group(groups.size(), name, new ArrayList<>(), new BitSet());
      groups.add(group);
      byName.put(name, group);
    }
    if (group.isMember.get(member)) {
      return OptionalInt.empty();
    }
    group.isMember.set(member);
    group.members.add(member);
    return OptionalInt.of(group.index);
  }

  int size() {
    return groups.size();
  }

  String name(int group) {
    return groups.get(group).name;
  }

  List<Integer> members(int group) {
    return groups.get(group).members;
  }
}
