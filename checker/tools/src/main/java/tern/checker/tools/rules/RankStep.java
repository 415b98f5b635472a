package tern.checker.tools.rules;

import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.util.function.Predicate;
import tern.kernel.Dir;
import tern.kernel.Effect;
import tern.kernel.Event;
import tern.kernel.Input;
import tern.kernel.Mds;
import tern.kernel.MdsMap;
import tern.kernel.MdsMap.State;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.Rules;
import tern.kernel.cache.Authority;
import tern.kernel.cache.DirAuth;
import tern.kernel.cache.Tree;
import tern.kernel.exporting.Export;
import tern.kernel.importing.Import;
import tern.kernel.journal.Entry;
import tern.kernel.recovery.Recovery;

/// One step of one rank, with queries that help to decide which protocol rules the step exercises.
///
/// @param input the step's input, such as a message, an MDS map, or the rank's state at the monitor
/// @param after the rank's state after the step; if an assertion fails, the previous state with
///   that assertion recorded
public record RankStep(
    Rules rules, Mds before, Event.AtRank event, Input input, Mds after, Vector<Effect> effects) {

  Tree tree() {
    return rules.tree();
  }

  Rank rank() {
    return before.rank();
  }

  /// Returns the step's effect on each export that existed before it.
  Vector<ExportStep> exports() {
    return before.exports().keysIterator().map(this::exportStep).toVector();
  }

  private ExportStep exportStep(Dir d) {
    var export = before.exportOf(d);
    var sameAttempt = after.exports().get(d).filter(later -> later.tid() == export.tid());
    return new ExportStep(this, d, export, sameAttempt.getOrNull());
  }

  /// Returns the step's effect on each import that existed before it.
  Vector<ImportStep> imports() {
    return before.imports().keysIterator().map(this::importStep).toVector();
  }

  private ImportStep importStep(Dir d) {
    return new ImportStep(
        this, d, before.imports().get(d).get(), after.imports().get(d).getOrNull());
  }

  /// Whether the step's effect on some export satisfies the predicate. Only exports that were in
  /// `phase` before the step are considered.
  boolean anExport(Class<? extends Export> phase, Predicate<ExportStep> test) {
    return exports().exists(e -> phase.isInstance(e.before()) && test.test(e));
  }

  /// Whether the step's effect on some import satisfies the predicate. Only imports that were in
  /// `phase` before the step are considered.
  boolean anImport(Class<? extends Import> phase, Predicate<ImportStep> test) {
    return imports().exists(e -> phase.isInstance(e.before()) && test.test(e));
  }

  /// Whether the step receives a message of this type that matches the predicate.
  <M extends Message> boolean receives(Class<M> type, Predicate<M> test) {
    return input instanceof Input.Mail(var message)
        && type.isInstance(message)
        && test.test(type.cast(message));
  }

  /// Returns the messages of this type that the step sends.
  <M extends Message> Vector<M> sent(Class<M> type) {
    return effects
        .filter(e -> e instanceof Effect.Send(_, var message) && type.isInstance(message))
        .map(e -> type.cast(((Effect.Send) e).message()));
  }

  /// Returns the ranks to which the step sends a message of this type that matches the predicate.
  <M extends Message> TreeSet<Rank> recipients(Class<M> type, Predicate<M> test) {
    return TreeSet.ofAll(
        effects.flatMap(e ->
            e instanceof Effect.Send(var to, var message)
                    && type.isInstance(message)
                    && test.test(type.cast(message))
                ? Vector.of(to)
                : Vector.<Rank>empty()));
  }

  /// Whether the step sends a message of this type.
  boolean sends(Class<? extends Message> type) {
    return !sent(type).isEmpty();
  }

  /// Whether the step sends a message of this type that matches the predicate.
  <M extends Message> boolean sends(Class<M> type, Predicate<M> test) {
    return sent(type).exists(test);
  }

  /// Whether the step submits journal entries, the last of which matches the predicate.
  boolean submits(Predicate<Entry> test) {
    return submitted().lastOption().exists(test);
  }

  /// Returns the entries by which the step lengthens the journal.
  Vector<Entry> submitted() {
    return after.journal().drop(before.journal().size());
  }

  /// Returns the rank's recovery state before the step.
  Recovery recovery() {
    return before.recovery();
  }

  /// Returns the rank's recovery state after the step.
  Recovery recoveryAfter() {
    return after.recovery();
  }

  /// Returns the rank's MDS map after the step.
  MdsMap map() {
    return after.map();
  }

  /// Returns the other ranks that the step's new MDS map shows as failed, and that were up before.
  TreeSet<Rank> failed() {
    return others(q -> map().stateOf(q) == State.FAILED && before.map().isUp(q));
  }

  /// Returns the other ranks that a new daemon has taken over, according to the MDS map that the
  /// step receives. Only ranks in the state `replay` or `resolve` count. This rank may have skipped
  /// the map that showed their failure.
  TreeSet<Rank> replaced() {
    return others(q -> isNewIncarnation(q) && isReplayOrResolve(map().stateOf(q)));
  }

  /// Returns the other ranks that have stopped and started again without this rank noticing,
  /// because it skipped the MDS maps in between.
  TreeSet<Rank> restarted() {
    return others(
        q -> before.map().isUp(q) && isNewIncarnation(q) && isStartingOrActive(map().stateOf(q)));
  }

  /// Returns the other ranks that the step's new MDS map shows as stopped for the first time.
  TreeSet<Rank> stopped() {
    return others(
        q -> map().stateOf(q) == State.STOPPED && before.map().stateOf(q) != State.STOPPED);
  }

  private boolean isNewIncarnation(Rank q) {
    return !before.map().isUp(q) || before.map().incarnationOf(q) != map().incarnationOf(q);
  }

  private static boolean isStartingOrActive(State state) {
    return state == State.STARTING || state == State.ACTIVE;
  }

  private static boolean isReplayOrResolve(State state) {
    return state == State.REPLAY || state == State.RESOLVE;
  }

  private TreeSet<Rank> others(Predicate<Rank> test) {
    return TreeSet.ofAll(map().state().keySet()).remove(rank()).filter(test);
  }

  /// Returns the ranks whose failure the step handles: those in [#failed] and in [#replaced]. The
  /// same failure can be handled twice, first when the rank is shown as failed and again when it is
  /// replaced.
  TreeSet<Rank> failures() {
    return failed().addAll(replaced());
  }

  /// Returns the other ranks that this step treats as failed or stopped: those in [#failed],
  /// [#replaced], [#restarted] and [#stopped].
  TreeSet<Rank> lost() {
    return failures().addAll(restarted()).addAll(stopped());
  }

  /// Whether the step handles the failure or stop of `who` and of no other rank. The step's effects
  /// are then due to `who` alone.
  boolean losesOnly(Rank who) {
    return lost().equals(TreeSet.of(who));
  }

  /// Whether the step handles the failure or stop of exactly one rank, and that rank is not `peer`.
  boolean losesOneOtherThan(Rank peer) {
    return lost().size() == 1 && !lost().head().equals(peer);
  }

  /// Returns the rank's state in its own MDS map before the step.
  State state() {
    return before.state();
  }

  /// Returns the rank's state in its own MDS map after the step.
  State stateAfter() {
    return map().stateOf(rank());
  }

  /// Whether the rank's cache has fewer dirfrags after the step.
  boolean shrinksCache() {
    return after.cache().size() < before.cache().size();
  }

  /// Whether the step takes rank `who` out of the replica map of dirfrag `d`.
  boolean dropsReplica(Dir d, Rank who) {
    return Dirfrags.isReplicaOf(before, d, who) && !Dirfrags.isReplicaOf(after, d, who);
  }

  /// Returns the authority of dirfrag `d` in the rank's cache before the step.
  DirAuth authorityBefore(Dir d) {
    return Authority.authorityOf(tree(), before, d);
  }

  /// Returns the authority of dirfrag `d` in the rank's cache after the step.
  DirAuth authorityAfter(Dir d) {
    return Authority.authorityOf(tree(), after, d);
  }

  /// Whether the rank is active or stopping after the step.
  boolean serves() {
    return map().isActiveOrStopping(rank());
  }

  /// Whether the step asks the monitor to move the rank to this state.
  boolean asksFor(State state) {
    return effects.contains(new Effect.Ask(state));
  }
}
