package tern.harness;

import static tern.checker.engine.Subject.mix;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import tern.checker.engine.Channels;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Link;
import tern.checker.engine.reflect.Details;

/// Chooses the representative of a world by renaming the members of each symmetric group.
///
/// The method is that of graph canonisation by individualisation and refinement. Each member gets a
/// colour, which is a hash of its role in the world, and the members are sorted by colour. If two
/// members of one colour cannot be swapped, each is tried as the first, and the least result wins.
/// A collision of hashes can only leave two equivalent worlds apart, as the result is always a
/// renaming of the argument.
final class ActorSymmetry<M> implements UnaryOperator<World<M>> {
  private static final int CACHED = 100_000;

  private final Map<Object, SymmetryTerm> cache = new ConcurrentHashMap<>();
  private final ActorSystem<M> system;
  private final List<Address> addresses;
  private final List<Link> links;
  private final List<List<Address>> groups;

  /// Colours that tell all nodes apart.
  private final long[] names;

  /// Colours that are equal within each symmetric group.
  private final long[] roles;

  ActorSymmetry(ActorSystem<M> system) {
    this.system = system;
    this.addresses = ActorNodes.of(system).actors.addresses;
    this.links = system.links();
    this.groups =
        ActorNodes.of(system).groups().stream()
            .filter(ActorGroup::symmetric)
            .map(ActorGroup::members)
            .toList();
    if (groups.isEmpty()) {
      throw new InvalidProtocolException(
          "no group of actors is symmetric", "add interchangeable actors with addSymmetric");
    }
    this.names = LongStream.range(0, system.nodes().size()).map(node -> mix(7, node)).toArray();
    this.roles = names.clone();
    groups.forEach(all -> all.forEach(it -> roles[it.node()] = names[all.getFirst().node()]));
  }

  @Override
  public World<M> apply(World<M> world) {
    return renamed(world, order(terms(world), roles));
  }

  /// Returns a term for the value of each node and for each message.
  private List<SymmetryTerm> terms(World<M> world) {
    var terms = new ArrayList<SymmetryTerm>();
    for (int node = 0; node < world.nodes.size(); node++) {
      terms.add(
          SymmetryTerm.sequence(
              -1, List.of(SymmetryTerm.variable(node), term(world.nodes.get(node)))));
    }
    for (int link = 0; link < links.size(); link++) {
      var inbox = world.links.get(link);
      boolean ordered = links.get(link).kind() == Link.Kind.FIFO;
      for (int i = 0, position = 0; i < inbox.size(); i++) {
        boolean follows = ordered && i > 0 && inbox.get(i - 1).sender() == inbox.get(i).sender();
        position = follows ? position + 1 : 0;
        terms.add(SymmetryTerm.sequence(position, List.of(term(inbox.get(i)))));
      }
    }
    return terms;
  }

  private SymmetryTerm term(Object value) {
    var term = cache.get(value);
    if (term == null) {
      if (cache.size() > CACHED) {
        cache.clear();
      }
      term = AddressRenaming.term(value);
      cache.put(value, term);
    }
    return term;
  }

  /// Returns the node that each node becomes in the representative.
  private int[] order(List<SymmetryTerm> terms, long[] coarse) {
    var colours = coarse.clone();
    for (var group : groups) {
      for (var member : group) {
        long role = difference(terms, 1L << member.node(), coarse, marking(member, coarse));
        colours[member.node()] = mix(coarse[member.node()], role);
      }
    }
    var tied = ties(terms, colours);
    return tied.isEmpty()
        ? sorted(colours)
        : tied.stream()
            .map(first -> order(terms, marking(first, colours)))
            .min(Comparator.comparingLong(targets -> hash(terms, targets)))
            .orElseThrow();
  }

  /// Returns the change in a world's hash between two colourings that differ only in `nodes`.
  private static long difference(
      List<SymmetryTerm> terms, long nodes, long[] before, long[] after) {
    long difference = 0;
    for (var term : terms) {
      if ((term.mentions() & nodes) != 0) {
        difference += term.hash(after) - term.hash(before);
      }
    }
    return difference;
  }

  private long hash(List<SymmetryTerm> terms, int[] targets) {
    var colours = IntStream.of(targets).mapToLong(node -> names[node]).toArray();
    return terms.stream().mapToLong(term -> term.hash(colours)).sum();
  }

  private static long[] marking(Address member, long[] colours) {
    var marked = colours.clone();
    marked[member.node()] = mix(colours[member.node()], 1);
    return marked;
  }

  /// Returns members of one colour whose order matters, or an empty list if there are none. Of
  /// members that can be swapped, the list has only one.
  private List<Address> ties(List<SymmetryTerm> terms, long[] colours) {
    for (var group : groups) {
      var tied = new ArrayList<Address>();
      for (var member : byColour(group, colours)) {
        if (!tied.isEmpty() && colours[tied.getFirst().node()] != colours[member.node()]) {
          if (tied.size() > 1) {
            return tied;
          }
          tied.clear();
        }
        if (tied.stream().noneMatch(it -> canSwap(terms, it.node(), member.node()))) {
          tied.add(member);
        }
      }
      if (tied.size() > 1) {
        return tied;
      }
    }
    return List.of();
  }

  private boolean canSwap(List<SymmetryTerm> terms, int a, int b) {
    var swapped = names.clone();
    swapped[a] = names[b];
    swapped[b] = names[a];
    return difference(terms, (1L << a) | (1L << b), names, swapped) == 0;
  }

  private static List<Address> byColour(List<Address> group, long[] colours) {
    return group.stream().sorted(Comparator.comparingLong(it -> colours[it.node()])).toList();
  }

  private int[] sorted(long[] colours) {
    var targets = IntStream.range(0, names.length).toArray();
    for (var group : groups) {
      var order = byColour(group, colours);
      for (int i = 0; i < group.size(); i++) {
        targets[order.get(i).node()] = group.get(i).node();
      }
    }
    return targets;
  }

  private World<M> renamed(World<M> world, int[] targets) {
    long moved = 0;
    for (int node = 0; node < targets.length; node++) {
      moved |= targets[node] == node ? 0 : 1L << node;
    }
    if (moved == 0) {
      return world;
    }
    var nodes = new ArrayList<>(world.nodes);
    var inboxes = new ArrayList<>(world.links);
    for (int node = 0; node < nodes.size(); node++) {
      nodes.set(targets[node], renamed(world.nodes.get(node), targets, moved));
    }
    for (int link = 0; link < links.size(); link++) {
      var inbox = new ArrayList<>(world.links.get(link));
      for (int i = 0; i < inbox.size(); i++) {
        inbox.set(i, renamed(inbox.get(i), targets, moved));
      }
      boolean same = Details.areSame(inbox, world.links.get(link));
      inboxes.set(
          targets[link], same ? world.links.get(link) : Channels.of(links.get(link), inbox));
    }
    return system.state(List.copyOf(nodes), List.copyOf(inboxes), List.copyOf(world.purse));
  }

  private <T> T renamed(T value, int[] targets, long moved) {
    return (term(value).mentions() & moved) == 0
        ? value
        : AddressRenaming.rename(value, it -> addresses.get(targets[it.node()]));
  }
}
