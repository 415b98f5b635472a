package tern.engine.page;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tern.checker.engine.Link;
import tern.checker.engine.Mail;
import tern.checker.engine.NodeSystem;
import tern.engine.page.PageState.InFlightMessage;
import tern.engine.report.ValueFormat;
import tern.engine.trace.StateParts;
import tern.harness.Unreliable;

/// Lays out the states of a protocol for the browser page: a card for each node, a further card for
/// any budgets, and the messages in flight. Not thread-safe.
final class PageCards<N, M> {
  /// The [name][NodeSystem#name] of the first node of a protocol that does not name its nodes.
  private static final String DEFAULT_NODE_NAME = "n0";

  private final NodeSystem<?, N, M, ?> system;
  private final boolean hasSingleNode;
  private final List<PageJson.Node> headers = new ArrayList<>();

  /// The name of each budget that the page shows, by its index.
  private final Map<Integer, String> budgetNames = new LinkedHashMap<>();

  private final Map<N, Map<String, String>> fieldsByValue = new HashMap<>();
  private final Map<MessageOnLink, InFlightMessage> describedMessages = new HashMap<>();

  private record MessageOnLink(int link, Object message) {}

  /// Creates the layout for a protocol.
  ///
  /// @param protocolName the name for the card of a single node that has no name of its own
  PageCards(NodeSystem<?, N, M, ?> system, String protocolName) {
    this.system = system;
    int nodes = system.nodes().size();
    this.hasSingleNode = nodes == 1;
    for (int node = 0; node < nodes; node++) {
      headers.add(header(node, protocolName));
    }
    for (int budget = 0; budget < system.purse().size(); budget++) {
      if (system.purse().get(budget) > 0 && !system.budgetName(budget).isEmpty()) {
        budgetNames.put(budget, ValueFormat.brief(system.budgetName(budget)));
      }
    }
    if (!budgetNames.isEmpty()) {
      headers.add(new PageJson.Node("budgets left", /* shared= */ true, /* ordered= */ false));
    }
  }

  private PageJson.Node header(int node, String protocolName) {
    var ownName = system.name(node);
    var name = hasSingleNode && ownName.equals(DEFAULT_NODE_NAME) ? protocolName : ownName;
    boolean shared = system.isHiddenInDiagrams(node) && !hasLinks(node);
    boolean ordered = !hasSingleNode && !shared && receivesInOrder(node);
    return new PageJson.Node(ValueFormat.brief(name), shared, ordered);
  }

  private boolean hasLinks(int node) {
    return system.links().stream().anyMatch(it -> it.from() == node || it.to() == node);
  }

  private boolean receivesInOrder(int node) {
    return system.links().stream()
        .filter(it -> it.to() == node)
        .allMatch(it -> it.kind() == Link.Kind.FIFO);
  }

  /// Returns the name and kind of each card. A node's card has the node's index.
  List<PageJson.Node> headers() {
    return headers;
  }

  /// Returns the cards and the messages of a state.
  PageState describe(StateParts<N, M> state) {
    var cards = new ArrayList<Map<String, String>>();
    var inFlight = new ArrayList<InFlightMessage>();
    for (var value : state.nodes()) {
      cards.add(fieldsByValue.computeIfAbsent(value, this::nodeCard));
      inFlight.addAll(heldMessages(value));
    }
    if (!budgetNames.isEmpty()) {
      cards.add(budgetCard(state.budgets()));
    }
    for (int link = 0; link < state.links().size(); link++) {
      for (var message : state.links().get(link)) {
        inFlight.add(describeMessage(link, message));
      }
    }
    return new PageState(cards, inFlight);
  }

  private Map<String, String> nodeCard(N value) {
    return NodeFields.of(value, hasSingleNode, system.failure(value));
  }

  private Map<String, String> budgetCard(List<Integer> left) {
    var card = new LinkedHashMap<String, String>();
    budgetNames.forEach((budget, name) -> card.put(name, left.get(budget).toString()));
    return card;
  }

  /// Returns the delayed and duplicated messages that an [Unreliable] network keeps at a node.
  private List<InFlightMessage> heldMessages(N value) {
    var messages = new ArrayList<InFlightMessage>();
    if (value instanceof Unreliable.Host<?, ?> host) {
      for (var held : host.held()) {
        var message = describeMessage(held.link(), held.message());
        messages.addAll(Collections.nCopies(held.copies(), message));
      }
    }
    return messages;
  }

  /// Returns a message in the channel with the index `link`, as the page shows it.
  InFlightMessage describeMessage(int link, Object message) {
    var channel = system.links().get(link);
    return describedMessages.computeIfAbsent(
        new MessageOnLink(link, message),
        _ -> {
          var text = ValueFormat.brief(NodeFields.text(content(message)));
          return new InFlightMessage(channel.sender(message), channel.to(), text);
        });
  }

  /// Returns a message without any envelope.
  static Object content(Object message) {
    return message instanceof Mail mail ? mail.content() : message;
  }
}
