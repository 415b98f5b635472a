package tern.page;

import io.vavr.control.Option;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.ceph.codec.ClusterCodec;
import tern.ceph.play.BrokenAssumption;
import tern.ceph.play.PlaySession;
import tern.ceph.play.PlayStep;
import tern.ceph.trace.describe.Actions;
import tern.ceph.trace.describe.EntryLabel;
import tern.ceph.trace.describe.InFlight;
import tern.ceph.trace.describe.Participant;
import tern.ceph.trace.describe.StepDescriber;
import tern.ceph.trace.describe.StepDescription;
import tern.checker.value.Value;
import tern.engine.report.SequenceDiagram.Status;
import tern.kernel.Event;
import tern.kernel.cluster.Enabled;
import tern.kernel.journal.Entry;

/// The description of a run for the page. For each step, it holds a readable account
/// ([StepDescription]) and the messages in flight afterwards.
final class RunDescription {
  private static final ClusterCodec CLUSTERS = ClusterCodec.remembering();

  private final PlaySession run;
  private StepDescriber describer;
  private final List<JsonObject> descriptions = new ArrayList<>();
  private final List<List<InFlight>> inFlight = new ArrayList<>();

  RunDescription(PlaySession run) {
    this.run = run;
    this.describer = new StepDescriber(run.state(0));
    inFlight.add(describer.inFlight());
  }

  /// Describes the steps that have been added to the run and have no description yet.
  void describeNewSteps() {
    for (int i = descriptions.size(); i < run.moves().size(); i++) {
      descriptions.add(describe(run.moves().get(i)));
      inFlight.add(describer.inFlight());
    }
  }

  /// Truncates the run and its description to the first `steps` steps.
  void truncate(int steps) {
    run.truncate(steps);
    if (steps < descriptions.size()) {
      // A describer cannot go back, so the remaining steps are described again.
      descriptions.clear();
      inFlight.clear();
      describer = new StepDescriber(run.state(0));
      inFlight.add(describer.inFlight());
      describeNewSteps();
    }
  }

  List<JsonObject> steps() {
    return descriptions;
  }

  /// Returns the messages in flight after the given number of steps.
  List<InFlight> inFlight(int steps) {
    return inFlight.get(steps);
  }

  /// Advances the describer by one step, and returns the step's description.
  private JsonObject describe(PlayStep move) {
    var at = Participant.at(move.event());
    var from = Participant.sender(move.event());
    if (from != null) {
      switch (move.brokenAssumption().kind()) {
        case OVERTAKES -> describer.overtake(from, at, move.brokenAssumption().place());
        case AGAIN -> describer.repeat(from, at);
        case LOST -> {
          return describeLoss(move, at, from);
        }
        case NONE, FROZEN, IGNORED, UNSAVED -> {} // the channel works as usual
      }
    }
    var step = describer.follow(move.from(), move.call(), move.next());
    var described = toJson(step, move.brokenAssumption());
    entryMadeDurable(move).forEach(entry -> described.with("written", words(entry, at)));
    return described;
  }

  /// Returns a journal entry in everyday words. The end of an import means nothing without its
  /// start.
  private String words(Entry entry, Participant rank) {
    boolean lacksStart =
        entry instanceof Entry.EImportFinish
            && run.moves().stream()
                .limit(descriptions.size())
                .anyMatch(it ->
                    it.brokenAssumption().kind() == BrokenAssumption.Kind.UNSAVED
                        && Participant.at(it.event()).equals(rank));
    var label = EntryLabel.of(entry);
    return lacksStart ? "An end without a start: no claim to " + label.dir().path() : label.says();
  }

  /// Returns the journal entry that a step makes durable, if any.
  private static Option<Entry> entryMadeDurable(PlayStep move) {
    return switch (move.event()) {
      case Event.SurviveJournal it -> move.from().mds().get(it.r()).map(m -> m.journal().head());
      case Event.Completes it
          when move.brokenAssumption().kind() != BrokenAssumption.Kind.UNSAVED ->
          move.from().mds().get(it.r()).flatMap(m -> Enabled.completedBy(m, it));
      default -> Option.none();
    };
  }

  /// Converts the description of a step to the JSON object that the page's scripts read.
  static JsonObject toJson(StepDescription described, BrokenAssumption brokenAssumption) {
    return new JsonObject()
        .with("n", described.number())
        .with("title", described.title() + brokenAssumption.suffix())
        .with(
            "label",
            brokenAssumption.label(
                described.caption().isEmpty() ? described.title() : described.caption()))
        .with("reason", brokenAssumption.sentence(described.plainly()))
        .with("exactly", described.reason())
        .with("at", described.actor().toString())
        .with("arrival", arrival(described.arrival()))
        .with("changes", described.changes())
        .with("sent", described.sent())
        .with("fate", described.fate().name());
  }

  /// Advances the describer by a step that loses a message, and returns the step's description.
  private JsonObject describeLoss(PlayStep move, Participant at, Participant from) {
    var message = describer.lose(from, at);
    return new JsonObject()
        .with("n", descriptions.size() + 1)
        .with("title", move.title())
        .with("label", move.brokenAssumption().label("“" + message.says() + "”"))
        .with("reason", move.brokenAssumption().sentence(""))
        .with("at", at.toString())
        .with("changes", List.of(message.name() + " is lost"))
        .with("sent", List.of())
        .with("fate", Status.LIVES.name());
  }

  private static @Nullable JsonObject arrival(@Nullable InFlight arrival) {
    return arrival == null
        ? null
        : new JsonObject()
            .with("from", arrival.from().toString())
            .with("name", arrival.name())
            .with("says", arrival.says())
            .with("about", arrival.about())
            .with("sentIn", arrival.sentIn());
  }

  /// Returns the moves that the user can choose after the given number of steps.
  List<JsonObject> choices(int steps) {
    var choices = new ArrayList<JsonObject>();
    for (var move : run.possibleSteps(steps)) {
      choices.add(choice(move, inFlight(steps)));
    }
    return choices;
  }

  /// Describes a move that the user can choose. The page draws messages as letters, and the field
  /// `letter` identifies the one that the move receives.
  private static JsonObject choice(PlayStep move, List<InFlight> messages) {
    var call = move.call();
    return new JsonObject()
        .with("title", move.title())
        .with("action", call.action())
        .with("label", move.brokenAssumption().label(Actions.label(call)))
        .with("reason", move.brokenAssumption().sentence(sentence(move)))
        .with("at", Participant.at(move.event()).toString())
        .with("letter", receivedIndex(move, messages))
        .with("kind", kind(move));
  }

  /// Returns the sentence that explains a move to the user. Some actions have two sentences: one
  /// for when the action proceeds, and one for when it declines or cancels. The effects of the move
  /// then decide which sentence is used.
  private static String sentence(PlayStep move) {
    var usual = Actions.plainly(move.call(), Actions.Course.PROCEEDS);
    if (usual.equals(Actions.plainly(move.call(), Actions.Course.REFUSES))
        || !move.brokenAssumption().equals(BrokenAssumption.NONE)) {
      return usual;
    }
    return new StepDescriber(move.from()).follow(move.from(), move.call(), move.next()).plainly();
  }

  /// Returns the group in which the page lists a move. `world` is the group of the environment.
  private static String kind(PlayStep move) {
    if (move.brokenAssumption().kind() != BrokenAssumption.Kind.NONE
        || move.event() instanceof Event.Failing) {
      return "failure";
    }
    return move.event() instanceof Event.Environment ? "world" : "protocol";
  }

  /// Returns the index in `messages` of the message that a move receives, or null.
  private static @Nullable Integer receivedIndex(PlayStep move, List<InFlight> messages) {
    var to = Participant.at(move.event());
    var from = Participant.sender(move.event());
    // The position of the message in its own channel, counted from 1.
    int place =
        move.event() instanceof Event.Seeing map ? map.k() : move.brokenAssumption().place();
    int onChannel = 0;
    for (int i = 0; i < messages.size(); i++) {
      var message = messages.get(i);
      if (message.from().equals(from) && message.to().equals(to)) {
        onChannel++;
        if (onChannel == place) {
          return i;
        }
      }
    }
    return null;
  }

  /// Returns the state after the given number of steps, as a TLA+ value.
  Value state(int steps) {
    return CLUSTERS.encode(run.state(steps));
  }
}
