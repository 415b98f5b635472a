package tern.page;

import static tern.page.Json.object;

import io.vavr.control.Option;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tern.checker.ceph.codec.ClusterCodec;
import tern.checker.ceph.describe.Actions;
import tern.checker.ceph.describe.EntryLabel;
import tern.checker.ceph.describe.InFlight;
import tern.checker.ceph.describe.Participant;
import tern.checker.ceph.describe.StepDescriber;
import tern.checker.ceph.describe.StepDescription;
import tern.checker.ceph.play.BrokenAssumption;
import tern.checker.ceph.play.PlaySession;
import tern.checker.ceph.play.PlayStep;
import tern.checker.value.Value;
import tern.harness.SequenceDiagram.Status;
import tern.kernel.Event;
import tern.kernel.cluster.Enabled;
import tern.kernel.journal.Entry;

/// The description of a run for the page. For each step, it holds a readable account
/// ([StepDescription]) and the messages in flight afterwards.
final class RunDescription {
  private static final ClusterCodec CLUSTERS = ClusterCodec.remembering();

  private final PlaySession run;
  private StepDescriber commentary;
  private final List<Map<String, Object>> scenes = new ArrayList<>();
  private final List<List<InFlight>> inFlight = new ArrayList<>();

  RunDescription(PlaySession run) {
    this.run = run;
    this.commentary = new StepDescriber(run.state(0));
    inFlight.add(commentary.inFlight());
  }

  /// Describes the steps that have been added to the run and have no description yet.
  void goOn() {
    for (int i = scenes.size(); i < run.moves().size(); i++) {
      scenes.add(scene(run.moves().get(i)));
      inFlight.add(commentary.inFlight());
    }
  }

  /// Discards the descriptions of all steps after the first `steps`. The run must already have been
  /// rewound.
  void back(int steps) {
    if (steps < scenes.size()) {
      scenes.clear();
      inFlight.clear();
      commentary = new StepDescriber(run.state(0));
      inFlight.add(commentary.inFlight());
      goOn();
    }
  }

  List<Map<String, Object>> scenes() {
    return scenes;
  }

  /// Returns the messages in flight after the given number of steps.
  List<InFlight> inFlight(int steps) {
    return inFlight.get(steps);
  }

  private Map<String, Object> scene(PlayStep move) {
    var at = Participant.at(move.event());
    var from = Participant.sender(move.event());
    if (from != null) {
      switch (move.ruleBreach().kind()) {
        case OVERTAKES -> commentary.overtake(from, at, move.ruleBreach().place());
        case AGAIN -> commentary.repeat(from, at);
        case LOST -> {
          return lost(move, at, from);
        }
        case NONE, FROZEN, IGNORED, UNSAVED -> {}
      }
    }
    var step = commentary.follow(move.from(), move.call(), move.next());
    var scene = new LinkedHashMap<>(scene(step, move.ruleBreach()));
    written(move).forEach(entry -> scene.put("written", EntryLabel.of(entry).says()));
    return scene;
  }

  /// Returns the journal entry that a step makes durable, if any.
  private static Option<Entry> written(PlayStep move) {
    return switch (move.event()) {
      case Event.SurviveJournal it -> move.from().mds().get(it.r()).map(m -> m.journal().head());
      case Event.Completes it when move.ruleBreach().kind() != BrokenAssumption.Kind.UNSAVED ->
          move.from().mds().get(it.r()).flatMap(m -> Enabled.completedBy(m, it));
      default -> Option.none();
    };
  }

  /// Converts the description of a step to the JSON object that the page's scripts read.
  static Map<String, Object> scene(StepDescription scene, BrokenAssumption ruleBreach) {
    return object(
        "n", scene.number(),
        "title", scene.title() + ruleBreach.suffix(),
        "label", ruleBreach.label(scene.caption().isEmpty() ? scene.title() : scene.caption()),
        "reason", ruleBreach.sentence(scene.plainly()),
        "exactly", scene.reason(),
        "at", scene.actor().toString(),
        "arrival", arrival(scene.arrival()),
        "changes", scene.changes(),
        "sent", scene.sent(),
        "fate", scene.fate().name());
  }

  private Map<String, Object> lost(PlayStep move, Participant at, Participant from) {
    var message = commentary.lose(from, at);
    return object(
        "n", scenes.size() + 1,
        "title", move.title(),
        "label", move.ruleBreach().label("“" + message.says() + "”"),
        "reason", move.ruleBreach().sentence(""),
        "at", at.toString(),
        "changes", List.of(message.name() + " is lost"),
        "sent", List.of(),
        "fate", Status.LIVES.name());
  }

  private static @Nullable Map<String, Object> arrival(@Nullable InFlight arrival) {
    return arrival == null
        ? null
        : object(
            "from", arrival.from().toString(),
            "name", arrival.name(),
            "says", arrival.says(),
            "about", arrival.about(),
            "sentIn", arrival.sentIn());
  }

  /// Returns the moves that the user can choose after the given number of steps.
  List<Map<String, Object>> offers(int steps) {
    var offers = new ArrayList<Map<String, Object>>();
    for (var move : run.next(steps)) {
      offers.add(offer(move, inFlight(steps)));
    }
    return offers;
  }

  private static Map<String, Object> offer(PlayStep move, List<InFlight> messages) {
    var call = move.call();
    return object(
        "title", move.title(),
        "action", call.action(),
        "label", move.ruleBreach().label(Actions.label(call)),
        "reason", move.ruleBreach().sentence(sentence(move)),
        "at", Participant.at(move.event()).toString(),
        "letter", receivedIndex(move, messages),
        "kind", kind(move));
  }

  /// Returns the sentence that explains a move to the user. Some actions have two sentences: one
  /// for when the action proceeds, and one for when it declines or cancels. The effects of the move
  /// then decide which sentence is used.
  private static String sentence(PlayStep move) {
    var usual = Actions.plainly(move.call(), false);
    if (usual.equals(Actions.plainly(move.call(), true))
        || !move.ruleBreach().equals(BrokenAssumption.NONE)) {
      return usual;
    }
    return new StepDescriber(move.from()).follow(move.from(), move.call(), move.next()).plainly();
  }

  private static String kind(PlayStep move) {
    if (move.ruleBreach().kind() != BrokenAssumption.Kind.NONE
        || move.event() instanceof Event.Failing) {
      return "failure";
    }
    return move.event() instanceof Event.Environment ? "world" : "protocol";
  }

  /// Returns the index in `messages` of the message that a move receives, or null.
  private static @Nullable Integer receivedIndex(PlayStep move, List<InFlight> messages) {
    var to = Participant.at(move.event());
    var from = Participant.sender(move.event());
    int place = move.event() instanceof Event.Seeing map ? map.k() : move.ruleBreach().place();
    for (int i = 0; i < messages.size(); i++) {
      var message = messages.get(i);
      if (message.from().equals(from) && message.to().equals(to) && --place == 0) {
        return i;
      }
    }
    return null;
  }

  /// Returns the state after the given number of steps, as a TLA+ value.
  Value state(int steps) {
    return CLUSTERS.encode(run.state(steps));
  }
}
