package tern.harness;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Bounded;
import tern.checker.engine.Channels;
import tern.checker.engine.CurrentViolations;
import tern.checker.engine.Effect;
import tern.checker.engine.Guard;
import tern.checker.engine.Internal;
import tern.checker.engine.Link;
import tern.checker.engine.Mail;
import tern.checker.engine.Move;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Thrown;
import tern.harness.Happening.Fate;
import tern.harness.Happening.Received;
import tern.harness.PageJson.Facts;
import tern.harness.PageState.Action;
import tern.harness.PageState.Caption;
import tern.harness.PageState.InFlightMessage;
import tern.harness.Property.Kind;
import tern.harness.Walk.Exit;
import tern.harness.Walk.Parts;

/// Describes the states and steps of a protocol for the browser page. Not thread-safe.
@Internal
public final class PageStates<S, N, M, E> {
  private static final Pattern SPACE = Pattern.compile("(?U)\\s");

  private final NodeSystem<S, N, M, E> system;
  private final List<Property<S>> properties;
  private final List<PageJson.Node> nodes = new ArrayList<>();
  private final Walk<S, N, M, E> walk;
  private final boolean alone;
  private final Map<Integer, String> budgets = new LinkedHashMap<>();
  private final Map<Object, List<Move<N, M, E>>> moves = new HashMap<>();
  private final Map<N, Map<String, String>> cards = new HashMap<>();
  private final Map<Object, InFlightMessage> letters = new HashMap<>();
  private final Map<E, Title> titles = new HashMap<>();

  private record Title(String text, String withoutSpaces) {}

  /// The steps of a state by their titles, and the facts about it apart from any goals.
  public record Visit<N, M, E>(Map<String, Exit<N, M, E>> exits, Facts facts) {}

  public PageStates(NodeSystem<S, N, M, E> protocol, List<Property<S>> properties) {
    this.system = Guard.of(protocol);
    // The page shows the truth of each property in a state, which a property of steps lacks.
    this.properties = properties.stream().filter(it -> it.kind() != Kind.EVERY_STEP).toList();
    this.walk = new Walk<>(system);
    int count = system.nodes().size();
    this.alone = count == 1;
    for (int i = 0; i < count; i++) {
      int node = i;
      var name = alone && system.name(0).equals("n0") ? name(protocol) : system.name(node);
      boolean shared =
          system.isHiddenInDiagrams(node)
              && system.links().stream().noneMatch(it -> it.from() == node || it.to() == node);
      boolean ordered =
          system.links().stream().allMatch(it -> it.to() != node || it.kind() == Link.Kind.FIFO);
      nodes.add(new PageJson.Node(PageState.brief(name), shared, ordered && !alone && !shared));
    }
    for (int i = 0; i < system.purse().size(); i++) {
      if (system.purse().get(i) > 0 && !system.budgetName(i).isEmpty()) {
        budgets.put(i, PageState.brief(system.budgetName(i)));
      }
    }
    if (!budgets.isEmpty()) {
      nodes.add(new PageJson.Node("budgets left", true, false));
    }
  }

  /// Returns the protocol, behind its [Guard].
  public NodeSystem<S, N, M, E> system() {
    return system;
  }

  /// Returns the properties that the page can show.
  public List<Property<S>> properties() {
    return properties;
  }

  /// Returns the cards: one for each node, and one for any budgets.
  public List<PageJson.Node> nodes() {
    return nodes;
  }

  static String name(NodeSystem<?, ?, ?, ?> protocol) {
    return protocol instanceof Unreliable<?, ?, ?, ?> it
        ? name(it.wrapped())
        : Guard.name(protocol);
  }

  /// Returns a title without white space, which is the form in which titles are compared.
  public static String withoutSpaces(String title) {
    return SPACE.matcher(title).replaceAll("");
  }

  public List<Parts<N, M>> starts() {
    return Channels.starts(system).stream()
        .map(it -> new Parts<>(it.nodes(), it.links(), system.purse()))
        .toList();
  }

  public S state(Parts<N, M> parts) {
    return system.state(parts.nodes(), parts.links(), parts.budget());
  }

  /// Returns a text by which states are sorted in the same way in every JVM.
  public String order(Parts<N, M> parts) {
    return new StableText<>(system).contents(parts);
  }

  public PageState scene(Parts<N, M> parts) {
    var all = new ArrayList<Map<String, String>>();
    var inFlight = new ArrayList<InFlightMessage>();
    for (var value : parts.nodes()) {
      all.add(cards.computeIfAbsent(value, it -> NodeFields.of(it, alone, system.failure(it))));
      if (value instanceof Unreliable.Host<?, ?> host) {
        for (var held : host.held()) {
          inFlight.addAll(Collections.nCopies(held.copies(), letter(held.link(), held.message())));
        }
      }
    }
    if (!budgets.isEmpty()) {
      var left = new LinkedHashMap<String, String>();
      budgets.forEach((index, name) -> left.put(name, parts.budget().get(index).toString()));
      all.add(left);
    }
    for (int link = 0; link < parts.links().size(); link++) {
      for (var message : parts.links().get(link)) {
        inFlight.add(letter(link, message));
      }
    }
    return new PageState(all, inFlight);
  }

  private InFlightMessage letter(int index, Object message) {
    var link = system.links().get(index);
    return letters.computeIfAbsent(
        List.of(index, message),
        unused -> {
          var text = NodeFields.text(message instanceof Mail mail ? mail.content() : message);
          return new InFlightMessage(link.sender(message), link.to(), PageState.brief(text));
        });
  }

  /// Finds the steps of a state, and evaluates the properties in it.
  public Visit<N, M, E> visit(Parts<N, M> parts) {
    var violated = new ArrayList<String>();
    for (int node = 0; node < parts.nodes().size(); node++) {
      var name = nodes.get(node).name();
      system
          .failure(parts.nodes().get(node))
          .ifPresent(it -> violated.add(name + " has failed: " + it));
    }
    if (alone) {
      moves.clear(); // a state machine's moves are never needed twice
    }
    var exits = new ArrayList<Exit<N, M, E>>();
    try {
      exits.addAll(violated.isEmpty() ? walk.exits(parts, moves, false) : List.of());
    } catch (RuntimeException | Error e) {
      violated.add(sentence("The protocol", e));
      exits.addAll(walk.exits(parts, moves, true));
    }
    var state = state(parts);
    boolean stops = exits.isEmpty() && violated.isEmpty();
    boolean cut = stops && Bounded.excludes(Bounded.of(system), state);
    var truths = new ArrayList<Boolean>();
    for (var it : properties) {
      boolean deadlock = it.kind() == Kind.NO_DEADLOCK;
      boolean holds = false;
      try {
        holds = (deadlock && (!stops || cut)) || it.test().test(state);
        if (!holds && (deadlock || it.kind() == Kind.ALWAYS)) {
          violated.add(it.name() + " does not hold" + (deadlock ? ": no step is enabled" : ""));
        }
      } catch (RuntimeException | Error e) {
        violated.add(sentence(it.name(), e));
      }
      truths.add(holds);
    }
    var sentences = violated.stream().map(PageState::brief).toList();
    return new Visit<>(titled(exits), new Facts(truths, List.of(), sentences, false, cut));
  }

  /// Describes an exception of a user's code, or rethrows it if it is no violation.
  private static String sentence(String subject, Throwable e) {
    CurrentViolations.requireViolation(e);
    return subject + " throws " + Thrown.ofProtocol(e).description();
  }

  private Map<String, Exit<N, M, E>> titled(List<Exit<N, M, E>> exits) {
    exits.sort(
        Comparator.<Exit<N, M, E>>comparingInt(Exit::node)
            .thenComparing(it -> title(it).text)
            .thenComparing(it -> order(it.next())));
    var titled = new LinkedHashMap<String, Exit<N, M, E>>();
    var taken = new HashSet<String>();
    for (var exit : exits) {
      var title = title(exit);
      var suffix = "";
      for (int n = 2; !taken.add(title.withoutSpaces + suffix); n++) {
        suffix = "~" + n;
      }
      titled.put(suffix.isEmpty() ? title.text : title.text + suffix, exit);
    }
    return titled;
  }

  private Title title(Exit<N, M, E> exit) {
    return titles.computeIfAbsent(
        exit.move().event(),
        event -> {
          var text = Plain.of(StableText.name(event)).replace(';', ',').strip();
          return withoutSpaces(text).isEmpty()
              ? new Title("Step", "Step")
              : new Title(text, withoutSpaces(text));
        });
  }

  /// Returns the action of a step from the scene `before` to the scene `after`.
  public Action action(String title, Exit<N, M, E> exit, PageState before, PageState after) {
    var move = exit.move();
    Object event = move.event() instanceof Unreliable.OfProtocol<?> it ? it.event() : move.event();
    var fault = event instanceof Unreliable.OfNetwork<?> it ? it.fault() : null;
    var letter = exit.message() == null ? null : letter(exit.link(), exit.message());
    if (letter == null && event instanceof ActorEvent.Receive it) { // the network has held it back
      letter =
          new InFlightMessage(
              it.from().node(), exit.node(), PageState.brief(NodeFields.text(it.message())));
    }
    boolean lost = move.effects().contains(new Effect.Lose<M>());
    boolean doubled =
        fault == Fault.DUPLICATION || move.effects().contains(new Effect.Duplicate<M>());
    boolean fails = lost || doubled || fault != null || event instanceof ActorEvent.Crash;
    boolean optional = !move.owed() || event instanceof ActorEvent.Timeout;
    var plain = title(exit).text;
    var label = label(event, letter, plain);
    if (title.length() > plain.length() && event instanceof ActorEvent) {
      label += " (" + title.substring(plain.length() + 1) + ")";
    }
    var caption =
        new Caption(
            title,
            label,
            nodes.get(exit.node()).shared() ? Caption.NO_NODE : exit.node(),
            fails
                ? PageState.Kind.FAILURE
                : optional ? PageState.Kind.WORLD : PageState.Kind.PROTOCOL,
            fault == Fault.REORDER ? null : letter,
            lost ? Fate.LOST : doubled ? Fate.DUPLICATED : Fate.DELIVERED);
    boolean stays =
        doubled || exit.link() < 0 || system.links().get(exit.link()).kind() == Link.Kind.SET;
    return before.to(after, caption, !stays);
  }

  /// Returns the action of a step that throws in the state `from`.
  Action throwing(Happening step, Parts<N, M> from) {
    var received = step.received();
    var letter = received == null ? null : inFlight(received, step.node(), from);
    var title = Plain.of(step.event()).replace(';', ',');
    var label = letter == null ? PageState.brief(title) : letter.text();
    var caption =
        new Caption(title, label, step.node(), PageState.Kind.THROWS, letter, Fate.DELIVERED);
    return new Action(caption, List.of(), List.of(), List.of());
  }

  /// Returns the message on its way to `node` that a diagram describes as `received`, if any.
  private @Nullable InFlightMessage inFlight(Received received, int node, Parts<N, M> parts) {
    for (int index = 0; index < parts.links().size(); index++) {
      var link = system.links().get(index);
      for (var message : parts.links().get(index)) {
        var text = StableText.labelled(message instanceof Mail mail ? mail.content() : message);
        if (link.to() == node
            && link.sender(message) == received.from()
            && text.equals(received.message())) {
          return letter(index, message);
        }
      }
    }
    return null;
  }

  private static String label(Object event, @Nullable InFlightMessage letter, String title) {
    var message = letter == null ? "" : letter.text();
    return PageState.brief(
        switch (event) {
          case ActorEvent.Own it -> NodeFields.text(it.label());
          case ActorEvent.Timeout it -> "Timeout " + it.timer();
          case ActorEvent.Receive unused -> message;
          case ActorEvent it -> (it.action() + " " + message).strip();
          case Unreliable.OfNetwork<?> it -> it.fault().action() + " " + message;
          case Record unused -> StableText.labelled(event);
          default -> title;
        });
  }
}
