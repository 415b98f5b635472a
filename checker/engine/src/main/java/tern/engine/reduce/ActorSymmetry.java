package tern.engine.reduce;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Link;
import tern.engine.actors.ActorNodes;
import tern.engine.actors.ActorWorld;
import tern.engine.store.SlowPath;
import tern.engine.system.Channels;
import tern.engine.system.Mistakes;
import tern.engine.system.NodeSymmetry;
import tern.harness.ActorGroup;
import tern.harness.ActorSystem;
import tern.harness.Address;
import tern.harness.Envelope;
import tern.harness.World;

/// Chooses the representative of a world by renaming the members of each symmetric group into the
/// order that a [ColourRefinement] gives. A collision of hashes can only leave two equivalent
/// worlds apart, as the result is always a renaming of the argument.
///
/// The places of a world are its nodes, then the inbox of each actor, and last its budgets. A
/// renaming is an array that gives the new place of the value at each place.
final class ActorSymmetry<M> implements NodeSymmetry<ActorSymmetry.Summary> {
  /// The maximum number of renamings on which a property is tested, with the identity. It covers
  /// all renamings of four members.
  private static final int MAX_TRIALS = 24;

  /// The type of the term of a node's value. That of a message is its position, from 0.
  private static final int NODE_TERM = -1;

  private final Map<Queued, Summary> messageSummaries = new ConcurrentHashMap<>();
  private final ActorSystem<M> system;
  private final List<Address> addresses;
  private final List<Link> links;
  private final int nodeCount;

  /// The members of each symmetric group.
  private final List<List<Address>> groups;

  private final ColourRefinement refinement;
  private final List<int[]> trials;
  private final HandlerSymmetry<M> handlers;

  /// A message, with the number of those that must arrive before it.
  private record Queued(Envelope<?> mail, int position) {}

  /// The terms of a part of a world, and their share of each node's first colour.
  @SuppressWarnings("ArrayRecordComponent") // summaries are never compared
  record Summary(List<SymmetryTerm> terms, long[] shares) {}

  ActorSymmetry(ActorSystem<M> system) {
    var roster = ActorNodes.of(system).actors().roster();
    this.system = system;
    this.addresses = roster.addresses();
    this.links = system.links();
    this.groups =
        roster.groups().stream().filter(ActorGroup::symmetric).map(ActorGroup::members).toList();
    Mistakes.require(
        !groups.isEmpty(),
        "no group of actors is symmetric",
        "add interchangeable actors with addSymmetric");
    this.nodeCount = system.nodes().size();
    int[][] nodesOfGroups =
        groups.stream()
            .map(it -> it.stream().mapToInt(Address::node).toArray())
            .toArray(int[][]::new);
    this.refinement = new ColourRefinement(nodesOfGroups, nodeCount);
    this.trials = drawTrials();
    this.handlers = new HandlerSymmetry<>(system, generatorsOfAddresses());
  }

  @Override
  public List<int[]> generators() {
    return generatorsOfAddresses().stream().map(this::ofPlaces).toList();
  }

  private int[] ofPlaces(UnaryOperator<Address> renaming) {
    int[] targets = IntStream.range(0, placeCount()).toArray();
    for (var actor : addresses) {
      targets[actor.node()] = renaming.apply(actor).node();
      targets[nodeCount + actor.node()] = nodeCount + targets[actor.node()];
    }
    return targets;
  }

  /// Returns renamings that generate all others: for each group, a swap of its first two members
  /// and a rotation of all of them.
  private List<UnaryOperator<Address>> generatorsOfAddresses() {
    var generators = new ArrayList<UnaryOperator<Address>>();
    for (var group : groups) {
      if (group.size() >= 2) {
        generators.add(rotation(group.subList(0, 2)));
      }
      if (group.size() > 2) {
        generators.add(rotation(group));
      }
    }
    return generators;
  }

  private static UnaryOperator<Address> rotation(List<Address> cycle) {
    return it -> cycle.contains(it) ? cycle.get((cycle.indexOf(it) + 1) % cycle.size()) : it;
  }

  /// Returns distinct random renamings other than the identity, or all if there are few.
  private List<int[]> drawTrials() {
    var random = new Random(0);
    var identity = IntStream.range(0, placeCount()).boxed().toList();
    var drawn = new LinkedHashSet<>(List.of(identity));
    while (drawn.size() < Math.min(MAX_TRIALS, renamingCount())) {
      long[] colours = random.longs(nodeCount).toArray();
      drawn.add(IntStream.of(renamingByColour(colours)).boxed().toList());
    }
    drawn.remove(identity);
    return drawn.stream().map(all -> all.stream().mapToInt(it -> it).toArray()).toList();
  }

  private int placeCount() {
    return nodeCount + links.size() + 1; // the budgets share one place
  }

  /// Returns the number of renamings, which may be too large for an integer. The product of the
  /// indices of a group's members is the factorial of its size.
  private double renamingCount() {
    return groups.stream()
        .flatMap(List::stream)
        .mapToDouble(Address::index)
        .reduce(1, (a, b) -> a * b);
  }

  @Override
  public List<int[]> trials() {
    return trials;
  }

  @Override
  public void test(int node, Object value, @Nullable Object input) {
    handlers.test(node, value, input);
  }

  @Override
  public boolean isProved() {
    return handlers.isProved() && renamingCount() <= MAX_TRIALS;
  }

  @Override
  public InvalidProtocolException broken(String what, Object first, Object second) {
    return SymmetryReduction.brokenSymmetry(
        system, what, SymmetryReduction.text(first), SymmetryReduction.text(second));
  }

  /// Returns the representative of a world, without the caches of a search.
  World<M> representative(ActorWorld<M> world) {
    var values = new ArrayList<Object>(world.nodes);
    values.addAll(world.links);
    int[] renaming =
        toRepresentative(
            IntStream.range(0, values.size()).mapToObj(it -> summary(it, values.get(it))).toList());
    var nodes = new ArrayList<>(world.nodes);
    var inboxes = new ArrayList<>(world.links);
    for (int node = 0; node < nodes.size(); node++) {
      nodes.set(renaming[node], rename(world.nodes.get(node), renaming));
    }
    var channels = new Channels<Envelope<M>>(it -> it);
    for (int link = 0; link < links.size(); link++) {
      inboxes.set(
          renaming[link], // an inbox has the index of its actor's node
          channels.sorted(links.get(link), rename(world.links.get(link), renaming)));
    }
    return system.state(nodes, inboxes, world.unspent);
  }

  @Override
  public Summary summary(int place, Object value) {
    if (place < nodeCount) {
      var parts = List.of(SymmetryTerm.variable(place), AddressRenaming.term(value));
      return summaryOfTerm(NODE_TERM, parts);
    }
    int link = place - nodeCount;
    boolean isInbox = link < links.size();
    return sum(isInbox ? summariesOfMessages(links.get(link), (List<?>) value) : List.of());
  }

  private List<Summary> summariesOfMessages(Link link, List<?> contents) {
    var inbox = contents.stream().map(Envelope.class::cast).toList();
    boolean ordered = link.kind() == Link.Kind.FIFO;
    var summaries = new ArrayList<Summary>();
    int position = 0;
    for (int i = 0; i < inbox.size(); i++) {
      boolean follows = ordered && i > 0 && inbox.get(i - 1).sender() == inbox.get(i).sender();
      position = follows ? position + 1 : 0;
      summaries.add(
          messageSummaries.computeIfAbsent(
              new Queued(inbox.get(i), position),
              it -> summaryOfTerm(it.position, List.of(AddressRenaming.term(it.mail)))));
    }
    return summaries;
  }

  private Summary summaryOfTerm(int type, List<SymmetryTerm> parts) {
    var terms = List.of(SymmetryTerm.sequence(type, parts));
    return new Summary(terms, refinement.firstColours(terms));
  }

  private Summary sum(List<Summary> parts) {
    var shares = new long[nodeCount];
    for (var part : parts) {
      for (int node = 0; node < nodeCount; node++) {
        shares[node] += part.shares[node];
      }
    }
    return new Summary(terms(parts), shares);
  }

  private static List<SymmetryTerm> terms(List<Summary> parts) {
    var terms = new ArrayList<SymmetryTerm>(2 * parts.size());
    parts.forEach(part -> part.terms.forEach(terms::add));
    return terms;
  }

  @Override
  public int[] toRepresentative(List<Summary> summaries) {
    var colours = new long[nodeCount];
    for (int i = 0; i < summaries.size(); i++) {
      long[] shares = summaries.get(i).shares;
      for (int node = 0; node < colours.length; node++) {
        colours[node] += shares[node];
      }
    }
    return renamingByColour(
        refinement.hasTie(colours)
            ? SlowPath.call(() -> refinement.breakTies(terms(summaries), colours))
            : colours);
  }

  /// Returns the renaming that sorts each group by colour. Each inbox moves with its actor.
  private int[] renamingByColour(long[] colours) {
    int[] targets = refinement.sortByColour(colours, placeCount());
    for (int actor = 0; actor < links.size(); actor++) {
      targets[nodeCount + actor] = nodeCount + targets[actor];
    }
    return targets;
  }

  @Override
  public BitSet nodesIn(Object value) {
    var nodes = new BitSet();
    var _ =
        AddressRenaming.rename(
            value,
            it -> {
              nodes.set(it.node());
              return it;
            });
    return nodes;
  }

  @Override
  public <V> V rename(V value, int[] renaming) {
    return AddressRenaming.rename(value, it -> addresses.get(renaming[it.node()]));
  }
}
