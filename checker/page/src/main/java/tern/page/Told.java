package tern.page;

import static tern.page.Json.object;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Value;
import tern.kernel.Event;
import tern.tla.trace.Behaviour;
import tern.words.codec.ClusterCodec;
import tern.words.story.Captions;
import tern.words.story.Commentary;
import tern.words.story.InFlight;
import tern.words.story.Node;
import tern.words.story.Scene;

/// A run as it is told: its scenes, and what is in flight after each.
final class Told {
  private static final ClusterCodec CLUSTERS = ClusterCodec.remembering();

  private final Run run;
  private Commentary commentary;
  private final List<Map<String, Object>> scenes = new ArrayList<>();
  private final List<List<InFlight>> inFlight = new ArrayList<>();

  Told(Run run) {
    this.run = run;
    this.commentary = new Commentary(CLUSTERS.encode(run.state(0)));
    inFlight.add(commentary.inFlight());
  }

  /// Tells the steps of the run that have not been told yet.
  void goOn() {
    for (int i = scenes.size(); i < run.moves().size(); i++) {
      scenes.add(scene(run.moves().get(i)));
      inFlight.add(commentary.inFlight());
    }
  }

  /// Forgets all after so many steps.
  void back(int steps) {
    if (steps < scenes.size()) {
      scenes.clear();
      inFlight.clear();
      commentary = new Commentary(CLUSTERS.encode(run.state(0)));
      inFlight.add(commentary.inFlight());
      goOn();
    }
  }

  List<Map<String, Object>> scenes() {
    return scenes;
  }

  /// What is in flight after so many steps.
  List<InFlight> inFlight(int steps) {
    return inFlight.get(steps);
  }

  private Map<String, Object> scene(Move move) {
    var at = at(move.event());
    var from = sender(move.event());
    if (from != null) {
      switch (move.mishap().kind()) {
        case OVERTAKES -> commentary.overtake(from, at, move.mishap().place());
        case AGAIN -> commentary.repeat(from, at);
        case LOST -> {
          return lost(move, at, from);
        }
        case NONE, FROZEN, IGNORED, UNSAVED -> {}
      }
    }
    var next = new Behaviour.Move(move.call(), CLUSTERS.encode(move.next()));
    var scene = commentary.follow(CLUSTERS.encode(move.from()), next);
    return scene(scene, move.mishap());
  }

  /// A scene as the page reads it.
  static Map<String, Object> scene(Scene scene, Mishap mishap) {
    return object(
        "n", scene.number(),
        "title", scene.title() + mishap.suffix(),
        "label", mishap.label(scene.caption().isEmpty() ? scene.title() : scene.caption()),
        "reason", mishap.sentence(scene.plainly()),
        "exactly", scene.reason(),
        "at", scene.actor().toString(),
        "arrival", arrival(scene.arrival()),
        "changes", scene.changes(),
        "sent", scene.sent(),
        "fate", scene.fate().name());
  }

  private Map<String, Object> lost(Move move, Node at, Node from) {
    var letter = commentary.lose(from, at).orElseThrow();
    return object(
        "n", scenes.size() + 1,
        "title", move.title(),
        "label", move.mishap().label("“" + letter.says() + "”"),
        "reason", move.mishap().sentence(""),
        "at", at.toString(),
        "changes", List.of(letter.name() + " is lost"),
        "sent", List.of(),
        "fate", Scene.Fate.LIVES.name());
  }

  private static @Nullable Map<String, Object> arrival(Scene.@Nullable Arrival arrival) {
    return arrival == null
        ? null
        : object(
            "from", arrival.from().toString(),
            "name", arrival.message(),
            "says", arrival.says(),
            "about", arrival.about(),
            "sentIn", arrival.sentIn());
  }

  /// What can happen after so many steps.
  List<Map<String, Object>> offers(int steps) {
    var offers = new ArrayList<Map<String, Object>>();
    for (var move : run.next(steps)) {
      offers.add(offer(move, inFlight(steps)));
    }
    return offers;
  }

  private static Map<String, Object> offer(Move move, List<InFlight> letters) {
    var call = move.call();
    return object(
        "title", move.title(),
        "action", call.action(),
        "label", move.mishap().label(Captions.label(call)),
        "reason", move.mishap().sentence(sentence(move)),
        "at", at(move.event()).toString(),
        "letter", letter(move, letters),
        "kind", kind(move));
  }

  /// Whether a step refuses is known only when it has been tried.
  private static String sentence(Move move) {
    var usual = Captions.sentence(move.call(), false);
    if (usual.equals(Captions.sentence(move.call(), true)) || !move.mishap().equals(Mishap.NONE)) {
      return usual;
    }
    var from = CLUSTERS.encode(move.from());
    return new Commentary(from)
        .follow(from, new Behaviour.Move(move.call(), CLUSTERS.encode(move.next())))
        .plainly();
  }

  private static String kind(Move move) {
    if (move.mishap().kind() != Mishap.Kind.NONE || move.event() instanceof Event.Failing) {
      return "failure";
    }
    return move.event() instanceof Event.Environment ? "world" : "protocol";
  }

  /// Which of the messages in flight a step takes.
  private static @Nullable Integer letter(Move move, List<InFlight> letters) {
    var to = at(move.event());
    var from = sender(move.event());
    int place = move.event() instanceof Event.Seeing map ? map.k() : move.mishap().place();
    for (int i = 0; i < letters.size(); i++) {
      var letter = letters.get(i);
      if (letter.from().equals(from) && letter.to().equals(to) && --place == 0) {
        return i;
      }
    }
    return null;
  }

  /// Where an event happens.
  static Node at(Event event) {
    return switch (event) {
      case Event.AtRank rank -> new Node(rank.r().number());
      case Event.AtMonitor _ -> Node.MONITOR;
      case Event.AtClient client -> Node.ofClient(client.c().name());
    };
  }

  /// Who has sent what an event takes; null if it takes nothing.
  private static @Nullable Node sender(Event event) {
    return switch (event) {
      case Event.Delivery delivery -> new Node(delivery.p().number());
      case Event.Seeing _ -> Node.MONITOR;
      case Event.Hearing hearing -> Node.ofClient(hearing.c().name());
      case Event.Listening listening -> new Node(listening.r().number());
      default -> null;
    };
  }

  /// The state after so many steps, as the spec writes it.
  Value state(int steps) {
    return CLUSTERS.encode(run.state(steps));
  }
}
