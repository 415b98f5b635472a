package tern.ceph.explain;

import io.vavr.collection.Vector;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tern.ceph.trace.describe.InFlight;
import tern.ceph.trace.describe.MigrationSide;
import tern.ceph.trace.describe.Participant;
import tern.ceph.trace.describe.Phrases;
import tern.ceph.trace.shrink.Causality;
import tern.kernel.Assertion;
import tern.kernel.Dir;
import tern.kernel.Mds;

/// An explanation of a failed assertion. It describes the message that triggered the assertion, why
/// and when that message was sent, and the state of the failing participant (a rank or a client).
/// It also lists the failing participant's steps that the message's sender could not have known
/// about.

final class WhyAborted extends Paragraph {
  /// The most steps of the trace that one sentence of the explanation may cite.
  private static final int MAX_CITED = 3;

  /// The rank or client at which the assertion fails.
  private final Participant failing;

  /// The message that the failing participant receives in the trace's last step, or null.
  private final @Nullable InFlight trigger;

  /// The dirfrag that the last step concerns, or [Dir#NONE].
  private final Dir dir;

  WhyAborted(TraceIndex trace) {
    super(trace);
    failing = trace.step(last).actor();
    trigger = trace.step(last).arrival();
    dir = failing.isClient() && trigger != null ? trigger.dir() : trace.subject(last);
  }

  /// Returns the history of the failing participant, which must be a rank, up to the state before
  /// the trace's last step.
  private RankHistory history() {
    return new RankHistory(trace, failing, last - 1);
  }

  List<String> explain(Assertion assertion) {
    var receives =
        trigger == null
            ? ""
            : ", when it receives " + trigger.title() + " from " + trigger.from() + trigger.sent();
    say(
        "%s aborts in %s%s: %s.",
        failing, trace.cite(last), receives, Why.clause(assertion.sentence()));
    var causality = Causality.of(trace.path());
    var sentIn = causality.sentIn(last);
    if (failing.isClient()) {
      for (var rank : end.monitor().map().down()) {
        int since = trace.since(last, state -> state.monitor().map().isUp(rank));
        say("r%s has been down since %s.", rank, trace.cite(since));
      }
    } else {
      describeState();
      if (sentIn.isEmpty() || !sendsRecoveryMessage(sentIn.getAsInt())) {
        describeEarlierStep();
      }
      trace.completed(last).ifPresent(this::describeJournalEntry);
    }
    sentIn.ifPresent(this::describeSender);
    sentIn.ifPresent(step -> describeConcurrentSteps(step, causality.lastKnown(failing, step)));
    describeInFlight();
    return sentences;
  }

  /// Returns the dirfrag that the last step concerns. If there is none, returns all dirfrags that
  /// the failing rank is migrating.
  private Vector<Dir> dirs() {
    return dir.equals(Dir.NONE) && !failing.isClient() ? migrating() : Vector.of(dir);
  }

  private Vector<Dir> migrating() {
    var migrations = MigrationSide.both(history().mds());
    return migrations.map(MigrationSide.Migration::dir).distinct().sorted();
  }

  /// Describes the failing rank's migrations, MDS map and client sessions as they were just before
  /// the trace's last step.
  private void describeState() {
    var mds = history().mds();
    var facts = new ArrayList<String>();
    for (var about : dirs()) {
      for (var side : MigrationSide.values()) {
        if (history().has(side, about) || (about.equals(dir) && absenceMatters(side))) {
          facts.add(history().migration(side, about));
        }
      }
      history().uncached(about).ifPresent(facts::add);
    }
    var own =
        mds.state().isRecovering()
            ? Optional.of(history().ownState())
            : history().viewOf(mds.rank());
    own.ifPresent(facts::add);
    for (var peer :
        MigrationSide.both(mds).map(MigrationSide.Migration::peer).distinct().sorted()) {
      history().viewOf(peer).ifPresent(facts::add);
    }
    facts.addAll(history().sessions());
    if (!facts.isEmpty()) {
      say("%s %s.", failing, Phrases.and(facts));
    }
  }

  /// Whether the explanation should mention that the failing rank is not exporting, or not
  /// importing, `dir`. `side` selects which of the two. It is mentioned if the rank had such a
  /// migration earlier. A missing import is also mentioned if the rank never exported `dir`.
  private boolean absenceMatters(MigrationSide side) {
    return history().everHad(side, dir)
        || (side == MigrationSide.IMPORT && !history().everHad(MigrationSide.EXPORT, dir));
  }

  /// Describes one earlier step of the rank that fails the assertion. If a message triggered the
  /// failure, this is the step in which the rank received the previous message with the same sender
  /// and dirfrag. Otherwise it is the last step in which the rank sent a message about one of its
  /// current migrations.
  private void describeEarlierStep() {
    var steps = trigger != null ? earlierReceiptsFrom(trigger.from()) : earlierMigrationSends();
    for (int step : steps.lastOption()) {
      var described = trace.step(step);
      var arrival = described.arrival();
      if (arrival == null) {
        say(
            "Its last step concerning %s was %s: \"%s\"",
            trace.subject(step), trace.cite(step), described.reason());
      } else {
        say(
            "Earlier, in %s, it received %s%s: \"%s\"",
            trace.cite(step), arrival.title(), arrival.sent(), described.reason());
      }
    }
  }

  /// Returns the steps before the last in which the failing rank received a message about [#dir]
  /// from `sender`.
  private Vector<Integer> earlierReceiptsFrom(Participant sender) {
    return trace
        .received(failing, sender)
        .keySet()
        .remove(last)
        .toVector()
        .filter(step -> trace.subject(step).equals(dir));
  }

  /// Returns the steps before the last in which the failing rank sent a message about one of its
  /// current migrations.
  private Vector<Integer> earlierMigrationSends() {
    return trace
        .stepsOf(failing, last - 1)
        .filter(step -> migrating().contains(trace.subject(step)))
        .filter(trace::sendsMigrationMessage);
  }

  /// Describes the journal entry that becomes durable in the failing step. Also says which state
  /// the failing rank was in when it submitted the entry, if that state has changed since.
  private void describeJournalEntry(TraceIndex.Written entry) {
    say(
        "The last step makes %s durable. %s had submitted that entry in %s.",
        entry.title(), failing, trace.citeWithMessage(entry.step()));
    var then = failing.mds(trace.state(entry.step())).state();
    var now = history().mds();
    if (then != now.state()) {
      Predicate<Integer> isRequested =
          step -> trace.state(step).monitor().asked().get(now.rank()).contains(now.state());
      var request =
          Vector.range(1, last)
              .findLast(step -> isRequested.test(step) && !isRequested.test(step - 1))
              .map(step -> ", as it had requested in " + trace.cite(step));
      say(
          "It was %s at that time, but %s%s.",
          Phrases.state(then), history().ownState(), request.getOrElse(""));
    }
  }

  /// Explains why the message that triggered the assertion was sent. Describes step number
  /// `sentIn`, which sent it, and what led to that step.
  private void describeSender(int sentIn) {
    var described = trace.step(sentIn);
    var sender = described.actor();
    var earlierSteps =
        trace
            .stepsOf(sender, sentIn - 1)
            .filter(step -> sender.isMonitor() || trace.subject(step).equals(dir))
            .takeRight(MAX_CITED);
    var after = earlierSteps.isEmpty() ? "" : ", after " + trace.cite(earlierSteps);
    var when =
        sendsRecoveryMessage(sentIn) ? trace.citeWithMessage(sentIn) : trace.cite(sentIn) + after;
    say(
        "%s sent %s in %s: \"%s\"",
        capitalised(sender), trigger == null ? "" : trigger.name(), when, described.reason());
    if (sendsRecoveryMessage(sentIn) && !sender.isClient()) {
      var theirs = new RankHistory(trace, sender, sentIn);
      var facts = new ArrayList<>(List.of(theirs.ownState()));
      if (!sender.equals(failing) && !failing.isClient()) {
        theirs.viewOf(history().mds().rank()).ifPresent(facts::add);
      }
      say(
          "The effects of that step at %s: %s. As of step %s, %s %s.",
          sender, String.join("; ", described.changes()), sentIn, sender, Phrases.and(facts));
    }
  }

  /// Returns the name of a participant as the first words of a sentence.
  private static String capitalised(Participant sender) {
    return sender.isMonitor() ? "The monitor" : sender.toString();
  }

  /// Whether the message that triggered the assertion, and was sent in step `sentIn`, looks like a
  /// recovery message: it concerns no dirfrag, and is not an MDS map.
  private boolean sendsRecoveryMessage(int sentIn) {
    return dir.equals(Dir.NONE) && !trace.step(sentIn).actor().isMonitor();
  }

  /// Lists what the failing participant did concurrently with the message that triggered the
  /// assertion. These are the participant's steps that the message's sender could not have known
  /// about.
  ///
  /// @param sentIn the step in which the message was sent
  /// @param known the failing participant's last step that causally precedes `sentIn`
  private void describeConcurrentSteps(int sentIn, int known) {
    var sender = trace.step(sentIn).actor();
    var concurrent =
        trace
            .stepsOf(failing, last - 1)
            .filter(step -> step > known)
            .filter(step -> !sendsRecoveryMessage(sentIn) || changesMigrationsOrState(step));
    if (!sender.equals(failing) && !concurrent.isEmpty()) {
      var many =
          concurrent.size() > MAX_CITED
              ? "the last " + concurrent.size() + " steps of " + failing + ", such as "
              : failing + "'s ";
      say(
          "%s could not have known of %s%s.",
          capitalised(sender), many, trace.cite(concurrent.takeRight(MAX_CITED)));
    }
  }

  /// Whether a step changed the failing rank's exports, imports or MDS state (such as `REJOIN`).
  /// Always true if the assertion fails at a client instead of a rank.
  private boolean changesMigrationsOrState(int step) {
    Function<Mds, Object> progress = mds -> List.of(mds.state(), mds.exports(), mds.imports());
    return failing.isClient()
        || trace.since(step, state -> progress.apply(failing.mds(state))) == step;
  }

  /// Lists the migration messages that are still in flight and concern the dirfrags involved in the
  /// failure.
  private void describeInFlight() {
    var messages =
        Vector.ofAll(trace.inFlight())
            .filter(it -> it.isOfMigration() && dirs().contains(it.dir()))
            .map(it ->
                "%s from %s to %s (sent in step %s)"
                    .formatted(it.name(), it.from(), it.to(), it.sentIn()));
    if (!messages.isEmpty()) {
      say("Still in flight: %s.", Phrases.and(messages));
    }
  }
}
