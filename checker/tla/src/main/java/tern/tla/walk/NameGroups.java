package tern.tla.walk;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Groups the sources of steps, which are given by their indices, by the names of those steps. A
/// source may be a member of several groups.
final class NameGroups {
  private record Group(String name, List<Integer> members, BitSet isMember) {}

  private final List<Group> groups = new ArrayList<>();
  private final Map<String, Group> byName = new HashMap<>();
  private int memberships;

  /// Adds a member to a group, unless it is there already.
  void add(String name, int member) {
    var group = byName.get(name);
    if (group == null) {
      group = new Group(name, new ArrayList<>(), new BitSet());
      groups.add(group);
      byName.put(name, group);
    }
    if (!group.isMember.get(member)) {
      group.isMember.set(member);
      group.members.add(member);
      memberships++;
    }
  }

  int size() {
    return groups.size();
  }

  /// Returns the sum of the groups' sizes.
  int memberships() {
    return memberships;
  }

  String name(int group) {
    return groups.get(group).name;
  }

  List<Integer> members(int group) {
    return groups.get(group).members;
  }
}
