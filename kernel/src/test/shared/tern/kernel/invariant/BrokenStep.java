package tern.kernel.invariant;

import static tern.kernel.invariant.Broken.A;
import static tern.kernel.invariant.Broken.B;
import static tern.kernel.invariant.Broken.START;
import static tern.kernel.invariant.Broken.edit;
import static tern.kernel.invariant.Broken.rank;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import tern.kernel.Dir;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.exporting.Export;
import tern.kernel.importing.Import;
import tern.kernel.journal.Replay.Standing;
import tern.kernel.session.Session;

/// A step that violates a step property, made by small edits to the states of [Broken].
///
/// @param property the name of the violated property
/// @param how a description of the defect
public record BrokenStep(String property, String how, Model model, Cluster before, Cluster after) {
  private BrokenStep(String property, String how, Cluster before, Cluster after) {
    this(property, how, Broken.MODEL, before, after);
  }

  public static Vector<BrokenStep> all() {
    return ofOwners().appendAll(ofEntries()).appendAll(ofExports()).appendAll(ofClients());
  }

  private static Vector<BrokenStep> ofOwners() {
    var started = says(START, 1, A, Standing.AMBIGUOUS);
    var twoImporters = says(started, 2, Dir.ROOT, Standing.AMBIGUOUS);
    var twoExporters = says(started, 1, B, Standing.AMBIGUOUS);
    return Vector.of(
        new BrokenStep("OwnershipProp", "a dirfrag loses its owner", START, forgets(START, 0, A)),
        new BrokenStep(
            "OwnershipProp",
            "a dirfrag gets a second owner",
            START,
            says(START, 1, A, Standing.OWNED)),
        new BrokenStep(
            "OwnershipProp",
            "one step hands over to two ranks",
            twoImporters,
            forgets(forgets(twoImporters, 0, A), 0, Dir.ROOT)),
        new BrokenStep(
            "OwnershipProp",
            "one step hands over from two ranks",
            twoExporters,
            forgets(forgets(twoExporters, 0, A), 2, B)));
  }

  private static Vector<BrokenStep> ofEntries() {
    var started = says(START, 1, A, Standing.AMBIGUOUS);
    var exported = forgets(started, 0, A);
    var twoCandidates = says(started, 2, A, Standing.AMBIGUOUS);
    return Vector.of(
        new BrokenStep("HandoverProp", "an export is logged before its import", START, exported),
        new BrokenStep(
            "HandoverProp",
            "an import finishes before its export",
            started,
            says(started, 1, A, Standing.OWNED)),
        new BrokenStep(
            "HandoverProp", "an import aborts after its export", exported, forgets(exported, 1, A)),
        new BrokenStep(
            "HandoverProp",
            "an import starts without an owner",
            exported,
            says(exported, 2, A, Standing.AMBIGUOUS)),
        new BrokenStep(
            "HandoverProp",
            "an export leaves two candidates",
            twoCandidates,
            forgets(twoCandidates, 0, A)));
  }

  private static Vector<BrokenStep> ofExports() {
    var freezing =
        exporting(new Export.Freezing(rank(1), 1, TreeSet.empty(), /* remoteWaiters= */ false));
    var prepping =
        exporting(
            new Export.Prepping(rank(1), 1, TreeSet.empty(), TreeSet.empty(), TreeSet.empty()));
    var accepted = edit(prepping, 1, m -> m.withImport(A, new Import.Discovered(rank(0), 1)));
    return Vector.of(
        new BrokenStep(
            "ExportSucceedsProp",
            "an undisturbed export is cancelled",
            freezing,
            edit(freezing, 0, m -> m.withExports(TreeMap.empty()))),
        new BrokenStep(
            "ExportSucceedsProp", "an undisturbed importer refuses", accepted, prepping));
  }

  private static Vector<BrokenStep> ofClients() {
    var start = BrokenClients.START;
    var c1 = BrokenClients.C1;
    var listed =
        edit(start, 0, m -> m.withSessionMap(m.sessionMap().withBlacklist(TreeSet.of(c1))));
    var killing =
        edit(
            start,
            0,
            m -> m.withSessionMap(BrokenClients.inState(Session.State.KILLING, m.sessionMap())));
    return Vector.of(
        new BrokenStep(
            "BlacklistProp",
            "a running rank forgets its blacklist",
            BrokenClients.MODEL,
            listed,
            start),
        new BrokenStep(
            "BlacklistProp",
            "the session of a live client is killed",
            BrokenClients.MODEL,
            start,
            killing));
  }

  private static Cluster exporting(Export export) {
    return edit(START, 0, m -> m.withLastTid(1).withExport(A, export));
  }

  /// Returns the state in which the durable journal of rank `r` has `d`.
  static Cluster says(Cluster cluster, int r, Dir d, Standing standing) {
    return edit(cluster, r, m -> m.withDurable(m.durable().put(d, standing)));
  }

  /// Returns the state in which the durable journal of rank `r` lacks `d`.
  static Cluster forgets(Cluster cluster, int r, Dir d) {
    return edit(cluster, r, m -> m.withDurable(m.durable().remove(d)));
  }
}
