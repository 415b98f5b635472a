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

/// Every property, in the order in which reports tell of them: a table of contents.
///
/// TLA+: modules `Properties` and `Reachability`, which a test compares.
public final class Invariants {
  private static final Vector<Property> MUST_HOLD =
      Vector.of(
          inv(
              "NoAssertionInv",
              "No rank and no client fails an assertion.",
              "a metadata server goes down in the middle of a migration, or a client with all its "
                  + "mounts.",
              new Check.OfEach(
                  AssertionInvariants::noAssertionInv, (_, k) -> k.assertion() == null)),
          inv(
              "SingleOwnerInv",
              "At most one rank considers itself the sole authority of a dirfrag.",
              "two servers answer for one directory.",
              ranks(OwnershipInvariants::owned, OwnershipInvariants::singleOwnerInv)),
          inv(
              "SingleWriterInv",
              "At most one rank has the auth bit of a dirfrag that it has not frozen.",
              "two servers change one directory.",
              ranks(OwnershipInvariants::writable, OwnershipInvariants::singleWriterInv)),
          inv(
              "DurableOwnerInv",
              "Every dirfrag is in the durable journal of some rank.",
              "after a crash of all ranks nobody owns the directory.",
              ranks(Ownership::durable, JournalInvariants::durableOwnerInv)),
          inv(
              "SingleDurableOwnerInv",
              "The durable journal of at most one rank says that it owns a dirfrag unambiguously.",
              "after a crash of all ranks two servers claim the directory.",
              ranks(Ownership::durable, JournalInvariants::singleDurableOwnerInv)),
          inv(
              "JournalAuthInv",
              "The pair of a dirfrag names a rank first exactly if that rank's journal, with all "
                  + "submitted entries, says that it owns the dirfrag; and the journal calls the "
                  + "dirfrag ambiguous exactly while an import of it is in progress.",
              "a rank recovers with other subtrees than it had.",
              eachUp(JournalInvariants::journalAuthInv)),
          inv(
              "AuthBitInv",
              "A rank has the auth bit of exactly those dirfrags whose pair names it first, and "
                  + "of a tree that it exports until the export ends.",
              "a rank changes what it has handed over.",
              eachUp(PhaseInvariants::authBitInv)),
          inv(
              "DirAuthByPhaseInv",
              "The pair of a migrating tree is the one that belongs to the state of the migration.",
              "requests are sent to the wrong server.",
              eachUp(PhaseInvariants::dirAuthByPhaseInv)),
          inv(
              "FrozenUntouchedInv",
              "A tree that an exporter has frozen is a subtree of its own, and no request works "
                  + "in it at any rank. But an importer that sees the exporter fail after the "
                  + "export is durable does not wait for its last message.",
              "a change is made to data that have been sent already.",
              ranks(Frozen::of, PhaseInvariants::frozenUntouchedInv)),
          inv(
              "PinsAccountedInv",
              "Every pin on a dirfrag is held by a request of this or another rank, a lock, a "
                  + "migration, the freeze of the dirfrag itself, or caps that come from a "
                  + "replica.",
              "a tree can never be frozen again.",
              eachUp(PinInvariants::pinsAccountedInv)),
          inv(
              "FlagsAccountedInv",
              "Every flag of a dirfrag and every pin on an inode belongs to a migration in "
                  + "progress or to caps that come from a replica, except the flag of an empty "
                  + "dirfrag, which only its owner has.",
              "a cache can never be trimmed, or a server cannot stop.",
              eachUp(PinInvariants::flagsAccountedInv)),
          inv(
              "LocksExclusiveInv",
              "No request has a lock on the path of a tree whose export holds its locks, nor on "
                  + "the root of a tree that an importer has frozen. Bounds are left out: some "
                  + "arise later, and the migration has no lock on them.",
              "a directory is renamed or changed while it migrates.",
              eachUp(PinInvariants::locksExclusiveInv)),
          inv(
              "AttemptsInv",
              "The exports of a rank have distinct numbers, none above its counter. The "
                  + "peer of a migration is another rank, and the bystanders of an import are "
                  + "neither of the two.",
              "a message counts for the wrong attempt, or a rank waits for its own answer.",
              eachUp(AttemptInvariants::attemptsInv)),
          inv(
              "ReferencesInv",
              "What the request of an export refers to is in the cache, also after the "
                  + "export has ended; an export pins nothing in the tree that it has frozen; and"
                  + " the parts of a split tree lie in that tree.",
              "a request uses a trimmed object, or the wrong tree is queued again.",
              eachUp(AttemptInvariants::referencesInv)),
          inv(
              "SessionsAccountedInv",
              "A session has one importing mark for each import in ACKING that brought caps of "
                  + "its client, and one for each journal entry that opens it for such caps and "
                  + "is not durable yet.",
              "a session can never be closed, nor its client evicted.",
              eachUp(PinInvariants::sessionsAccountedInv)),
          inv(
              "QueueAccountedInv",
              "The counters of the exporter are exact: the exports in LOCKING, the total "
                  + "size of the others, and the parts of each split that have not ended. No "
                  + "export past LOCKING counts as smaller than its root.",
              "too many exports begin at once, or none any more.",
              eachUp(QueueInvariants::queueAccountedInv)),
          inv(
              "QueueMovesInv",
              "A rank without an export in progress has none in its queue that could begin.",
              "a queued export waits until something else happens.",
              eachUp(QueueInvariants::queueMovesInv)),
          inv(
              "AuditInv",
              "The migrator's audit of its own entries holds at every rank.",
              "the check of Nautilus at the end of an export stops the server.",
              eachUp(AssertionInvariants::auditInv)),
          inv(
              "CacheTreeInv",
              "A rank that owns an inode has the inode's dirfrag in its cache, and the parent of "
                  + "everything in the cache is in it, too.",
              "a hint leads nowhere, and bystanders are not told.",
              eachUp(CacheInvariants::cacheTreeInv)),
          inv(
              "ReplicaMapInv",
              "In a quiescent state the replica map of every rank with the auth bit lists all "
                  + "holders of a replica. It lists no others but ranks that were stopped and "
                  + "started again, which need not declare what they had held.",
              "a holder is not told when the tree moves.",
              quiet(Holding::of, QuietInvariants::replicaMapInv)),
          inv(
              "QuietViewInv",
              "In a quiescent state every holder of a dirfrag knows its owner.",
              "requests are sent to the wrong server for good.",
              quiet(Beliefs::of, QuietInvariants::quietViewInv)),
          inv(
              "QuietOwnerInv",
              "In a quiescent state every dirfrag has an owner, and none is frozen.",
              "nobody serves a directory.",
              quiet(Calm::of, QuietInvariants::quietOwnerInv)),
          inv(
              "CapsInv",
              "In a quiescent state a mounted client and the owner of a directory agree on the "
                  + "client's cap: the same number, the same count of migrations, and no other "
                  + "issuer. This excludes clients whose session is closing or has queued "
                  + "messages, and caps issued by holders of a replica from the start. A client "
                  + "may have no cap if it learned of one too late, when the rank was another "
                  + "instance already, or if a holder of a replica stops.",
              "a client writes with a cap that no rank knows, or cannot write.",
              new Check.OfClients<>(Issuer::of, ClientInvariants::capsInv)),
          inv(
              "SessionsAgreeInv",
              "In a quiescent state a session that is open at a rank is open at its mounted "
                  + "client, too, and no message waits for the client to connect. This excludes"
                  + " a session for which an import is still being logged: it cannot be evicted "
                  + "until then.",
              "the client does not renew the session, and is evicted after minutes.",
              new Check.OfClients<>(Opened::of, ClientInvariants::sessionsAgreeInv)),
          inv(
              "EvictionInv",
              "No live client is evicted.",
              "a client loses what it has not written back, and its mount.",
              eachRank(ClientInvariants::evictionInv)),
          inv(
              "UnmountInv",
              "In a quiescent state a client that unmounts has no session left with an active "
                  + "rank, unless that rank's journal is behind or the client is blacklisted.",
              "an unmount never returns.",
              new Check.OfClients<>(ClientInvariants::isCaughtUp, ClientInvariants::unmountInv)),
          inv(
              "BlacklistInv",
              "A rank keeps the session of a client that it knows to be blacklisted only while "
                  + "an import marks it.",
              "an evicted client keeps its caps, and others wait for them.",
              eachUp(ClientInvariants::blacklistInv)),
          inv(
              "ClientCapsInv",
              "Of two caps that a mounted client has for one file, one has migrated more "
                  + "often, and it has the one that it takes for the auth cap. Caps issued by "
                  + "holders of a replica do not count.",
              "a client cannot tell which of the two counts.",
              new Check.OfClient(ClientInvariants::clientCapsInv)),
          inv(
              "RestInv",
              "When no fair action is enabled, the system is quiescent: no migration, no recovery "
                  + "and no request of an export is in progress. If a rank has failed for good, "
                  + "or has halted when it was done with stopping, there is no export, but an "
                  + "import may wait for that rank's resolve, and a recovery for a failed rank. "
                  + "Data that mds_inject_migrator_session_race holds back may wait for ever.",
              "a tree stays frozen for ever, or can never freeze.",
              new Check.AtRest(RestInvariants::restInv)),
          inv(
              "StopEndsInv",
              "When no fair action is enabled and no rank is missing, a rank that is still stopping "
                  + "has a subtree that it can export: only the bounds of the model keep it from "
                  + "that.",
              "a rank never stops.",
              new Check.OfRankAtRest(RestInvariants::stopEndsInv)),
          inv(
              "QuietRecoveryInv",
              "In a quiescent state no rank waits for a resolve, a rejoin or a client to reconnect, "
                  + "and none has kept caps that it has heard of in a recovery. Whose answer to a "
                  + "rejoin is missing matters to a rank in rejoin only.",
              "the next recovery waits for what never comes.",
              quiet(QuietInvariants::hasRecovered, QuietInvariants::quietRecoveryInv)),
          inv(
              "NoncesInv",
              "In a quiescent state a replica has the nonce that its owner has recorded "
                  + "for it.",
              "the owner ignores the replica's expire, and can never trim the dirfrag.",
              quiet(Nonces::of, QuietInvariants::noncesInv)),
          inv(
              "QuietSubtreesInv",
              "In a quiescent state no subtree root has the authority of its parent, but "
                  + "for the auxiliary ones of mds_thrash_exports.",
              "the subtree map grows with every migration.",
              quiet(QuietInvariants::hasMerged, QuietInvariants::quietSubtreesInv)),
          inv(
              "DeferredInv",
              "A deferred expire belongs to a migration in progress, a session that is "
                  + "neither open nor stale to a journal entry that is not durable yet, and the "
                  + "dirfrag of such an EImportStart is in the cache.",
              "deferred work is never done, or uses a trimmed object.",
              eachUp(DeferredInvariants::deferredInv)),
          prop(
              "OwnershipProp",
              "Migration refines Ownership: at any time the durable journals name an owner of "
                  + "every dirfrag, and a tree changes hands in one step. That they name only one "
                  + "is SingleDurableOwnerInv.",
              "there is a moment at which a crash loses a directory.",
              new Check.OfSteps<>(
                  Ownership::durable,
                  Ownership::everyDirfragHasAnOwner,
                  Ownership::ownershipProp)));

  private static final Vector<Property> MUST_BE_FOUND =
      Vector.of(
          reach("ReachExportLocking", "", someRank(ReachClaims.exports(Export.Locking.class))),
          reach(
              "ReachExportDiscovering",
              "",
              someRank(ReachClaims.exports(Export.Discovering.class))),
          reach("ReachExportFreezing", "", someRank(ReachClaims.exports(Export.Freezing.class))),
          reach("ReachExportPrepping", "", someRank(ReachClaims.exports(Export.Prepping.class))),
          reach("ReachExportWarning", "", someRank(ReachClaims.exports(Export.Warning.class))),
          reach("ReachExportExporting", "", someRank(ReachClaims.exports(Export.Exporting.class))),
          reach(
              "ReachExportLoggingFinish",
              "",
              someRank(ReachClaims.exports(Export.LoggingFinish.class))),
          reach("ReachExportNotifying", "", someRank(ReachClaims.exports(Export.Notifying.class))),
          reach(
              "ReachExportCancelling", "", someRank(ReachClaims.exports(Export.Cancelling.class))),
          reach("ReachExportQueued", "", someRank(ReachClaims::isQueued)),
          reach("ReachExportSplit", "", someRank(ReachClaims::isSplit)),
          reach(
              "ReachImportDiscovering",
              "",
              someRank(ReachClaims.imports(Import.Discovering.class))),
          reach(
              "ReachImportDiscovered", "", someRank(ReachClaims.imports(Import.Discovered.class))),
          reach("ReachImportPrepping", "", someRank(ReachClaims.imports(Import.Prepping.class))),
          reach("ReachImportPrepped", "", someRank(ReachClaims.imports(Import.Prepped.class))),
          reach(
              "ReachImportLoggingStart",
              "",
              someRank(ReachClaims.imports(Import.LoggingStart.class))),
          reach("ReachImportAcking", "", someRank(ReachClaims.imports(Import.Acking.class))),
          reach("ReachImportFinishing", "", someRank(ReachClaims.imports(Import.Finishing.class))),
          reach("ReachImportAborting", "", someRank(ReachClaims.imports(Import.Aborting.class))),
          reach("ReachReplay", "", someRank(ReachClaims.runsIn(State.REPLAY))),
          reach("ReachResolve", "", someRank(ReachClaims.runsIn(State.RESOLVE))),
          reach("ReachReconnect", "", someRank(ReachClaims.runsIn(State.RECONNECT))),
          reach("ReachRejoin", "", someRank(ReachClaims.runsIn(State.REJOIN))),
          reach("ReachRecovered", "", someRank(ReachClaims::isRecovered)),
          reach("ReachAmbiguousImport", "", someRank(ReachClaims::isInDoubt)),
          reach(
              "ReachCapMigrated",
              "A client's cap has migrated from one rank to another.",
              new Check.OfClient(ClientInvariants::reachCapMigrated)),
          reach("ReachSessionStale", "", someRank(ReachClaims::hasStaleSession)),
          reach(
              "ReachHandover",
              "A dirfrag has changed hands, and no migration is in progress.",
              ranks(ReachClaims.Held::of, ReachClaims::reachHandover)));

  private Invariants() {}

  /// What must hold in every state and of every step. TLA+: module `Properties`.
  public static Vector<Property> mustHold() {
    return MUST_HOLD;
  }

  /// What must be found in some state. TLA+: module `Reachability`.
  public static Vector<Property> mustBeFound() {
    return MUST_BE_FOUND;
  }

  /// All of them.
  public static Vector<Property> all() {
    return MUST_HOLD.appendAll(MUST_BE_FOUND);
  }

  /// The one of this name.
  public static Property named(String name) {
    return all()
        .find(property -> property.name().equals(name))
        .getOrElseThrow(() ->
            new IllegalArgumentException(
                "no property is named "
                    + name
                    + "; there are "
                    + all().map(Property::name).mkString(", ")));
  }

  /// What must hold in every state and does not in this one.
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
    return new Property(name, Kind.REACH, sentence, "", check);
  }

  private static Check eachRank(BiPredicate<Model, Mds> test) {
    return new Check.OfRank(test);
  }

  private static Check eachUp(BiPredicate<Model, Mds> test) {
    return new Check.OfRank((model, m) -> !Up.isUp(m) || test.test(model, m));
  }

  private static Check someRank(BiPredicate<Model, Mds> test) {
    return new Check.OfRank(test);
  }

  private static <V> Check ranks(
      BiFunction<Model, Mds, V> view, BiPredicate<Model, TreeMap<Rank, V>> test) {
    return new Check.OfRanks<>(view, test);
  }

  private static <V> Check quiet(
      BiFunction<Model, Mds, V> view, BiPredicate<Model, TreeMap<Rank, V>> test) {
    return new Check.WhenQuiet<>(new Check.OfRanks<>(view, test));
  }
}
