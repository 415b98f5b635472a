package tern.kernel.invariant;

import io.vavr.collection.TreeMap;
import io.vavr.collection.Vector;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import tern.kernel.Mds;
import tern.kernel.MdsMap.State;
import tern.kernel.Rank;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.exporting.Export;
import tern.kernel.importing.Import;
import tern.kernel.invariant.Property.Kind;

/// The table of all invariants, step properties and reachability claims, in the order in which
/// reports list them.
///
/// TLA+: modules `Properties` and `Reachability`. A test checks that the names and sentences agree.
public final class Invariants {
  private static final Vector<Property> MUST_HOLD =
      Vector.of(
          inv(
              "NoAssertionInv",
              "No rank and no client fails an assertion.",
              "a metadata server crashes in the middle of a migration, or a client crashes "
                  + "and loses its mounts.",
              new Check.OfEach(
                  AssertionInvariants::noAssertionInv, (_, k) -> k.assertion() == null)),
          inv(
              "SingleOwnerInv",
              "At most one rank considers itself the sole authority of a dirfrag.",
              "two servers answer for one directory.",
              acrossRanks(OwnershipInvariants::owned, OwnershipInvariants::singleOwnerInv)),
          inv(
              "SingleWriterInv",
              "At most one rank may change a dirfrag. A rank may do so if it has the auth "
                  + "bit and has not frozen the dirfrag.",
              "two servers change one directory.",
              acrossRanks(OwnershipInvariants::writable, OwnershipInvariants::singleWriterInv)),
          inv(
              "DurableOwnerInv",
              "Every dirfrag is in the durable journal of some rank.",
              "after a crash of all ranks nobody owns the directory.",
              acrossRanks(Ownership::durable, JournalInvariants::durableOwnerInv)),
          inv(
              "SingleDurableOwnerInv",
              "At most one rank's durable journal says that the rank owns a dirfrag "
                  + "unambiguously.",
              "after a crash of all ranks two servers claim the directory.",
              acrossRanks(Ownership::durable, JournalInvariants::singleDurableOwnerInv)),
          inv(
              "SingleCandidateInv",
              "If no durable journal owns a dirfrag unambiguously, at most one has an "
                  + "ambiguous import of it.",
              "after a crash both importers give the directory up, or the one with the "
                  + "older copy keeps it.",
              acrossRanks(Ownership::durable, JournalInvariants::singleCandidateInv)),
          inv(
              "JournalAuthInv",
              "A rank's cache agrees with its journal, including entries that are not "
                  + "durable yet. The journal has exactly the dirfrags whose authority pair "
                  + "names the rank first, and marks one as ambiguous exactly while its import "
                  + "is in progress.",
              "a rank recovers with different subtrees than it had.",
              eachServingRank(JournalInvariants::journalAuthInv)),
          inv(
              "AuthBitInv",
              "A rank has the auth bit of a dirfrag exactly if the authority pair names "
                  + "the rank first, or the rank has yet to finish exporting the dirfrag.",
              "a rank changes a directory that it has exported.",
              eachServingRank(PhaseInvariants::authBitInv)),
          inv(
              "DirAuthByPhaseInv",
              "The authority pair of a migrating subtree matches the phase of its migration.",
              "requests are sent to the wrong server.",
              eachServingRank(PhaseInvariants::dirAuthByPhaseInv)),
          inv(
              "FrozenUntouchedInv",
              "A directory that an exporter has frozen is a subtree root, and no rank runs "
                  + "a request in that subtree. The exception is an importer that sees the "
                  + "exporter fail after the export is durable: it does not wait for the "
                  + "exporter's last message.",
              "a request changes data that have already been sent.",
              acrossRanks(FreezeView::of, PhaseInvariants::frozenUntouchedInv)),
          inv(
              "PinsAccountedInv",
              "Every auth pin on a dirfrag is held by a local or remote request, a lock, a "
                  + "migration, the dirfrag's own freeze, or an import of caps from a replica "
                  + "holder.",
              "a leaked auth pin keeps a subtree from ever freezing.",
              eachServingRank(PinInvariants::pinsAccountedInv)),
          inv(
              "FlagsAccountedInv",
              "Every migration flag of a dirfrag and every pin on an inode belongs to a "
                  + "migration in progress, or to an import of caps from a replica holder. Only "
                  + "the owner of a dirfrag flags it as empty.",
              "a cache can never be trimmed, or a server cannot stop.",
              eachServingRank(PinInvariants::flagsAccountedInv)),
          inv(
              "LocksExclusiveInv",
              "No request holds a lock on the path of a subtree while its export holds its "
                  + "locks, or on the root of a subtree that an importer has frozen. The "
                  + "subtree's bounds are exempt, because some arise after the export has taken "
                  + "its locks.",
              "a directory is renamed or changed while it migrates.",
              eachServingRank(PinInvariants::locksExclusiveInv)),
          inv(
              "AttemptsInv",
              "The exports of a rank have distinct attempt numbers, none greater than the "
                  + "rank's counter. A rank never migrates a subtree to or from itself, and "
                  + "neither the exporter nor the importer is a bystander of an import.",
              "a message is applied to the wrong attempt, or a rank waits for its own answer.",
              eachServingRank(AttemptInvariants::attemptsInv)),
          inv(
              "ReferencesInv",
              "Every object that an export's request refers to is cached, even after "
                  + "the export has ended. So is the inode at which a pending discover "
                  + "starts. An export holds no auth pin inside the subtree that it has "
                  + "frozen. The parts of a split export lie inside its subtree.",
              "a request uses a trimmed object, or the wrong subtree is queued again.",
              eachServingRank(AttemptInvariants::referencesInv)),
          inv(
              "LookupsInv",
              "Each table has the entries that handlers assume. A running rank caches the "
                  + "root's inode. A recovering rank caches the parent of each of its dirfrags, "
                  + "and the root of each ambiguous import. A client whose reconnect is awaited "
                  + "has a durable session. A pending journal entry that opens sessions still "
                  + "has them, and its dirfrag is cached. A client's auth cap is one of its caps.",
              "a server or a client crashes, because it uses an object that it has freed.",
              new Check.OfEach(LookupInvariants::ofRank, LookupInvariants::ofClient)),
          inv(
              "SessionsAccountedInv",
              "A session has one importing mark for each import in ACKING that brought "
                  + "caps of its client, and one for each pending journal entry that opens the "
                  + "session for imported caps.",
              "a session can never be closed, and its client never evicted.",
              eachServingRank(PinInvariants::sessionsAccountedInv)),
          inv(
              "QueueAccountedInv",
              "The exporter's counters are exact: the number of exports in LOCKING, the "
                  + "total size of the other exports, and the unfinished parts of each split "
                  + "export. An export past LOCKING counts at least the size of its root "
                  + "dirfrag.",
              "too many exports run at the same time, or no export starts again.",
              eachServingRank(QueueInvariants::queueAccountedInv)),
          inv(
              "QueueMovesInv",
              "If a rank has no export in progress, its queue holds no export that could "
                  + "begin. With the repair ResumeAfterCancel, the queue may wait for the end "
                  + "of a recovery, since no export can begin before that.",
              "a queued export waits until an unrelated event processes the queue.",
              eachServingRank(QueueInvariants::queueMovesInv)),
          inv(
              "AuditInv",
              "At every serving rank, the export and import entries agree with the subtree "
                  + "map, as the migrator's audit requires.",
              "the audit that Ceph Nautilus runs at the end of an export crashes the server.",
              eachServingRank(AssertionInvariants::auditInv)),
          inv(
              "CacheTreeInv",
              "A rank that owns a directory's inode also caches the directory's dirfrag. "
                  + "The parent of every cached inode or dirfrag is cached.",
              "a rank cannot direct others to a directory's owner, and bystanders are not "
                  + "notified.",
              eachServingRank(CacheInvariants::cacheTreeInv)),
          inv(
              "ReplicaMapInv",
              "In a quiescent state, the replica map of a dirfrag's owner lists exactly the"
                  + " serving ranks that hold a replica.",
              "a replica holder is not notified when the subtree migrates, or a lock waits "
                  + "forever for a rank that holds no replica.",
              whenQuiet(ReplicaView::of, QuietInvariants::replicaMapInv)),
          inv(
              "StoppedReplicasInv",
              "In a quiescent state, no replica map lists a rank that has stopped.",
              "a lock waits forever for the stopped rank's answer, and clients hang.",
              whenQuiet(QuietInvariants::listsStopped, QuietInvariants::stoppedReplicasInv)),
          inv(
              "QuietViewInv",
              "In a quiescent state, every rank that caches a dirfrag knows its owner.",
              "requests are sent to the wrong server forever.",
              whenQuiet(AuthorityView::of, QuietInvariants::quietViewInv)),
          inv(
              "QuietOwnerInv",
              "In a quiescent state, every dirfrag has an owner, and no dirfrag is frozen "
                  + "or freezing.",
              "nobody serves a directory.",
              whenQuiet(OwnerView::of, QuietInvariants::quietOwnerInv)),
          inv(
              "CapsInv",
              "In a quiescent state, a mounted client and the owner of a directory agree on"
                  + " the client's cap: it has the same id, the same migration count, and no "
                  + "other issuer. A client that began with an auth cap still has one. Exempt are"
                  + " caps that replica holders issued initially, and clients whose session is "
                  + "being killed or has queued messages, which EvictionInv and SessionsAgreeInv "
                  + "check. A client may have no cap if it has released the file, or was told "
                  + "that the cap has ended: with an incarnation that had been replaced, or with "
                  + "its session at a replica holder. It then asks for a new cap when it needs one.",
              "a client writes with a cap that no rank knows, or cannot write.",
              new Check.WhenQuiet(new Check.OfClients<>(CapView::of, ClientInvariants::capsInv))),
          inv(
              "KnownCapInv",
              "A rank that may change a file knows the cap of every mounted client that has"
                  + " an auth cap on the file, or began with one and has not released the file.",
              "one client's cached writes are lost, or overwrite those of another client.",
              new Check.OfClients<>(ClientInvariants::writableCaps, ClientInvariants::knownCapInv)),
          inv(
              "CapSessionInv",
              "Every cap that a rank has issued belongs to one of its sessions.",
              "nothing removes the cap, and the next export of its file crashes the server.",
              eachRank(ClientInvariants::capSessionInv)),
          inv(
              "SessionsAgreeInv",
              "In a quiescent state, a session that is open at a rank is also open at its "
                  + "mounted client, and has no queued messages. A session is exempt while an "
                  + "import is being journaled for it, since its client cannot be evicted until "
                  + "then.",
              "the client does not renew the session, and is evicted after minutes.",
              new Check.WhenQuiet(
                  new Check.OfClients<>(SessionView::of, ClientInvariants::sessionsAgreeInv))),
          inv(
              "FencingInv",
              "A rank discards a client's caps only after fencing it, which it does by "
                  + "killing the session. So a session that is closing has no caps; in "
                  + "reconnect the caps are unknown, so the rank must own nothing. Ceph intends "
                  + "three exceptions, in which it tells the client instead: the client has "
                  + "asked to close, the rank is stopping, or the rank denies a reconnect.",
              "a delayed write of a client that was cut off overwrites data that another "
                  + "client has synced.",
              eachRank(ClientInvariants::fencingInv)),
          inv(
              "EvictionInv",
              "No live client is evicted.",
              "a client loses its mount and any data that it has not written back.",
              eachRank(ClientInvariants::evictionInv)),
          inv(
              "SessionOpensInv",
              "In a quiescent state, no mounted client is still opening a session with an "
                  + "active rank, unless that rank has pending journal entries.",
              "the client's requests to that rank wait forever.",
              new Check.WhenQuiet(
                  new Check.OfClients<>(
                      ClientInvariants::isCaughtUp, ClientInvariants::sessionOpensInv))),
          inv(
              "UnmountInv",
              "In a quiescent state, an unmounting client has no session left with an "
                  + "active rank, unless that rank has pending journal entries or the client is "
                  + "blacklisted.",
              "an unmount never returns.",
              new Check.WhenQuiet(
                  new Check.OfClients<>(
                      ClientInvariants::isCaughtUp, ClientInvariants::unmountInv))),
          inv(
              "BlacklistInv",
              "A rank that knows a client to be blacklisted keeps its session only while "
                  + "an import marks the session.",
              "an evicted client keeps its caps, and other clients wait for them.",
              eachServingRank(ClientInvariants::blacklistInv)),
          inv(
              "ClientCapsInv",
              "A mounted client's caps for one file have distinct migration counts, and "
                  + "one of them is its auth cap. Caps issued by replica holders are ignored. A "
                  + "file with such caps is exempt once a rank has restarted: Ceph then ensures "
                  + "this only when its messages have arrived, which CapsInv checks.",
              "a client cannot tell which of its caps is authoritative.",
              new Check.OfClient(ClientInvariants::clientCapsInv)),
          inv(
              "RestInv",
              "When no fair action is enabled, the system is quiescent: no migration, "
                  + "recovery or request of an export is in progress. There are two exceptions, "
                  + "which Ceph ends when a daemon or client arrives. If a failed rank has no "
                  + "standby, an import may wait for its resolve and a recovery may wait for "
                  + "that rank, but no export remains. An import that "
                  + "mds_inject_migrator_session_race delays may wait for a client to connect.",
              "a subtree stays frozen forever, or can never freeze.",
              new Check.AtRest(RestInvariants::restInv)),
          inv(
              "StopEndsInv",
              "When no fair action is enabled and the system is quiescent, a rank that is "
                  + "still stopping has a subtree that it could export. Ceph exports it in the "
                  + "next pass, of which the model has only a few.",
              "a rank never stops.",
              new Check.OfRankAtRest(RestInvariants::stopEndsInv)),
          inv(
              "StopCanEndInv",
              "In a quiescent state, no stopping rank has a subtree whose inode belongs to "
                  + "another rank that is read-only. Every pass exports the subtree to that rank,"
                  + " which refuses it.",
              "a rank never stops.",
              whenQuiet(StopView::of, StopView::stopCanEndInv)),
          inv(
              "WaitersInv",
              "When no fair action is enabled and the system is quiescent, no serving rank "
                  + "has a waiter.",
              "a request or a look-up is never answered.",
              new Check.OfRankAtRest(RestInvariants::waitersInv)),
          inv(
              "ExportMovesInv",
              "In a quiescent state after a single export, whether requested or part of a "
                  + "stop, a subtree of the exporter has a new owner, unless something may have "
                  + "interfered: a failure, a read-only rank or the stop of another rank, or in "
                  + "the model a lock, a waiting request or a missing export target.",
              "every export is cancelled, so load is never balanced and no rank can stop.",
              whenQuiet(ExportResult::of, ExportResult::exportMovesInv)),
          inv(
              "QuietRecoveryInv",
              "In a quiescent state, no rank waits for a resolve, a rejoin, another rank's "
                  + "rejoin ack, a client's reconnect or the reply to a discover, and no rank "
                  + "still records caps that were reported during a recovery. A rank may count "
                  + "its own ack as missing, which matters only before it serves. A discover may "
                  + "wait for a starting rank, since Ceph repeats it when that rank is active.",
              "the next recovery waits for a message that never arrives, or an inode stays "
                  + "pinned forever.",
              whenQuiet(QuietInvariants::hasRecovered, QuietInvariants::quietRecoveryInv)),
          inv(
              "NoncesInv",
              "In a quiescent state, each replica has the nonce (version number) that its "
                  + "owner has recorded for it.",
              "the owner ignores the expire message of a dropped replica, and can never "
                  + "trim the dirfrag.",
              whenQuiet(Nonces::of, QuietInvariants::noncesInv)),
          inv(
              "QuietSubtreesInv",
              "In a quiescent state, no subtree root has the same authority as its parent, "
                  + "except the auxiliary subtrees that export pins and mds_thrash_exports "
                  + "create.",
              "the subtree map grows with every migration.",
              whenQuiet(QuietInvariants::hasMerged, QuietInvariants::quietSubtreesInv)),
          inv(
              "DeferredInv",
              "Every deferred cache expire belongs to a migration in progress. Every "
                  + "session that is neither open nor stale waits for a pending journal entry. "
                  + "The dirfrag of every pending EImportStart is cached.",
              "deferred work is never done, or uses a trimmed object.",
              eachServingRank(DeferredInvariants::deferredInv)),
          inv(
              "FrozenUnpinnedInv",
              "A frozen dirfrag has no auth pin.",
              "an operation relies on a dirfrag that is migrating to another rank.",
              eachServingRank(PhaseInvariants::frozenUnpinnedInv)),
          inv(
              "CommittedExportInv",
              "An export leaves LOCKING only after the dentry of its directory is committed.",
              "the importer journals a directory whose creation the exporter loses in a "
                  + "crash.",
              eachServingRank(PhaseInvariants::committedExportInv)),
          prop(
              "OwnershipProp",
              "Migration refines Ownership: the durable journals always name exactly one "
                  + "owner of every dirfrag, and a subtree changes its owner in one step.",
              "a crash at the wrong moment loses a directory.",
              new Check.OfSteps<>(
                  Ownership::durable, Ownership::everyDirfragHasAnOwner, Ownership::ownershipProp)),
          prop(
              "HandoverProp",
              "Migration refines Handover: the ranks write the three journal entries of a "
                  + "migration in the right order.",
              "a crash between two entries loses a subtree, or gives it two owners.",
              new Check.OfSteps<>(
                  Ownership::durable, JournalOrder::isInitial, JournalOrder::handoverProp)),
          prop(
              "ExportSucceedsProp",
              "The first export in a cluster is neither cancelled nor refused unless "
                  + "something interferes: a second export, a new map, a halted or read-only "
                  + "rank, a lock, or a request that waits for the freeze. The exporter may "
                  + "cancel after a refusal, even if its cause has passed.",
              "exports fail without a cause, and no subtree migrates.",
              ofSteps(ExportProgress::of, ExportProgress::exportSucceedsProp)),
          prop(
              "BlacklistProp",
              "A running rank never removes a client from its blacklist. It kills a "
                  + "session only if the session is stale or the client is on that list. A "
                  + "restarted rank may also kill the session of a client that did not "
                  + "reconnect.",
              "a blacklisted client opens a new session, or receives caps.",
              ofSteps(BlacklistView::of, BlacklistView::blacklistProp)));

  private static final Vector<Property> MUST_BE_FOUND =
      Vector.of(
          reachAtRank("ReachExportLocking", ReachClaims.exports(Export.Locking.class)),
          reachAtRank("ReachExportDiscovering", ReachClaims.exports(Export.Discovering.class)),
          reachAtRank("ReachExportFreezing", ReachClaims.exports(Export.Freezing.class)),
          reachAtRank("ReachExportPrepping", ReachClaims.exports(Export.Prepping.class)),
          reachAtRank("ReachExportWarning", ReachClaims.exports(Export.Warning.class)),
          reachAtRank("ReachExportExporting", ReachClaims.exports(Export.Exporting.class)),
          reachAtRank("ReachExportLoggingFinish", ReachClaims.exports(Export.LoggingFinish.class)),
          reachAtRank("ReachExportNotifying", ReachClaims.exports(Export.Notifying.class)),
          reachAtRank("ReachExportCancelling", ReachClaims.exports(Export.Cancelling.class)),
          reachAtRank("ReachExportQueued", ReachClaims::isQueued),
          reachAtRank("ReachExportSplit", ReachClaims::isSplit),
          reachAtRank("ReachImportDiscovering", ReachClaims.imports(Import.Discovering.class)),
          reachAtRank("ReachImportDiscovered", ReachClaims.imports(Import.Discovered.class)),
          reachAtRank("ReachImportPrepping", ReachClaims.imports(Import.Prepping.class)),
          reachAtRank("ReachImportPrepped", ReachClaims.imports(Import.Prepped.class)),
          reachAtRank("ReachImportLoggingStart", ReachClaims.imports(Import.LoggingStart.class)),
          reachAtRank("ReachImportAcking", ReachClaims.imports(Import.Acking.class)),
          reachAtRank("ReachImportFinishing", ReachClaims.imports(Import.Finishing.class)),
          reachAtRank("ReachImportAborting", ReachClaims.imports(Import.Aborting.class)),
          reachAtRank("ReachReplay", ReachClaims.runsIn(State.REPLAY)),
          reachAtRank("ReachResolve", ReachClaims.runsIn(State.RESOLVE)),
          reachAtRank("ReachReconnect", ReachClaims.runsIn(State.RECONNECT)),
          reachAtRank("ReachRejoin", ReachClaims.runsIn(State.REJOIN)),
          reachAtRank("ReachRecovered", ReachClaims::isRecovered),
          reachAtRank("ReachAmbiguousImport", ReachClaims::isInDoubt),
          reach(
              "ReachCapMigrated",
              "A client's cap has migrated from one rank to another.",
              new Check.OfClient(ClientInvariants::reachCapMigrated)),
          reachAtRank("ReachSessionStale", ReachClaims::hasStaleSession),
          reach(
              "ReachHandover",
              "A dirfrag has a new owner, and no migration is in progress.",
              acrossRanks(ReachClaims.Held::of, ReachClaims::reachHandover)));

  private Invariants() {}

  /// Returns the properties that must hold in every state or for every transition. TLA+: module
  /// `Properties`.
  public static Vector<Property> mustHold() {
    return MUST_HOLD;
  }

  /// Returns the reachability claims, each of which must be true in some state. TLA+: module
  /// `Reachability`.
  public static Vector<Property> mustBeFound() {
    return MUST_BE_FOUND;
  }

  /// Returns all properties: [#mustHold()], then [#mustBeFound()].
  public static Vector<Property> all() {
    return MUST_HOLD.appendAll(MUST_BE_FOUND);
  }

  /// Returns the property with this name.
  ///
  /// @throws IllegalArgumentException if there is no such property
  public static Property named(String name) {
    return all()
        .find(property -> property.name().equals(name))
        .getOrElseThrow(() ->
            new IllegalArgumentException(
                "no property is named "
                    + name
                    + "; the properties are "
                    + all().map(Property::name).mkString(", ")));
  }

  /// Returns the invariants that this state violates.
  public static Vector<Property> violated(Model model, Cluster cluster) {
    return MUST_HOLD.filter(
        property -> property.kind() == Kind.INV && !property.holds(model, cluster));
  }

  private static Property inv(String name, String sentence, String withoutIt, Check check) {
    return new Property(name, Kind.INV, sentence, withoutIt, check);
  }

  private static Property prop(String name, String sentence, String withoutIt, Check check) {
    return new Property(name, Kind.PROP, sentence, withoutIt, check);
  }

  private static Property reach(String name, String sentence, Check check) {
    return new Property(name, Kind.REACH, sentence, /* withoutIt= */ "", check);
  }

  /// Returns the check that every rank passes a test.
  private static Check eachRank(BiPredicate<Model, Mds> test) {
    return new Check.OfRank(test);
  }

  /// Returns the check that every serving rank passes a test.
  private static Check eachServingRank(BiPredicate<Model, Mds> test) {
    return new Check.OfRank((model, m) -> !ServingRanks.isUp(m) || test.test(model, m));
  }

  /// Returns the claim that some rank passes a test in some state. Its name says what it means, so
  /// it has no sentence.
  private static Property reachAtRank(String name, BiPredicate<Model, Mds> test) {
    return reach(name, /* sentence= */ "", new Check.OfRank(test));
  }

  /// Returns a check of all ranks together. `view` extracts the part of a rank that `test` reads.
  private static <V> Check acrossRanks(
      BiFunction<Model, Mds, V> view, BiPredicate<Model, TreeMap<Rank, V>> test) {
    return new Check.OfRanks<>(view, test);
  }

  /// Returns a check of the ranks' views before and after each step. It allows any initial state.
  private static <V> Check ofSteps(BiFunction<Model, Mds, V> view, Check.StepTest<V> test) {
    return new Check.OfSteps<>(view, (_, _) -> true, test);
  }

  /// Like [#acrossRanks], but checks only quiescent states.
  private static <V> Check whenQuiet(
      BiFunction<Model, Mds, V> view, BiPredicate<Model, TreeMap<Rank, V>> test) {
    return new Check.WhenQuiet(new Check.OfRanks<>(view, test));
  }
}
