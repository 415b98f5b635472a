package tern.kernel.invariant;

import io.vavr.collection.Vector;
import io.vavr.control.Option;
import tern.kernel.Internal;

/// A promise of the protocol to the users of a file system, with the properties that check it.
/// Every other property checks bookkeeping, such as the ids of caps.
@Internal
public enum Guarantee {
  ONE_OWNER(
      "one owner",
      "SingleOwnerInv",
      "SingleWriterInv",
      "DurableOwnerInv",
      "SingleDurableOwnerInv",
      "SingleCandidateInv",
      "AuthBitInv",
      "QuietOwnerInv",
      "OwnershipProp",
      "HandoverProp"),
  NO_LOST_UPDATE(
      "no lost update",
      ONE_OWNER,
      "JournalAuthInv",
      "FrozenUntouchedInv",
      "CommittedExportInv",
      "FencingInv",
      "EvictionInv",
      "KnownCapInv"),
  NO_ABORT("no abort", "NoAssertionInv", "AuditInv", "CapSessionInv", "LookupsInv"),
  NO_HANG(
      "no hang",
      "RestInv",
      "StopEndsInv",
      "StopCanEndInv",
      "WaitersInv",
      "StoppedReplicasInv",
      "SessionOpensInv",
      "UnmountInv",
      "QueueMovesInv",
      "ExportMovesInv",
      "ExportSucceedsProp",
      "QuietViewInv",
      "QuietRecoveryInv",
      "ReplicaMapInv",
      "NoncesInv",
      "BlacklistInv",
      "PinsAccountedInv",
      "FlagsAccountedInv",
      "SessionsAccountedInv",
      "QueueAccountedInv",
      "AttemptsInv",
      "DeferredInv");

  private final String label;

  @SuppressWarnings("ImmutableEnumChecker") // vavr's collections are immutable
  private final Vector<String> properties;

  Guarantee(String label, String... properties) {
    this.label = label;
    this.properties = Vector.of(properties);
  }

  /// Creates a guarantee that holds only if `needed` does.
  Guarantee(String label, Guarantee needed, String... properties) {
    this.label = label;
    this.properties = needed.properties.appendAll(Vector.of(properties));
  }

  /// Returns the names of the properties that check this guarantee, or a guarantee that it needs.
  public Vector<String> properties() {
    return properties;
  }

  /// Returns the first guarantee that a property checks, or none if it checks bookkeeping.
  public static Option<Guarantee> of(String property) {
    return Vector.of(values()).find(it -> it.properties.contains(property));
  }

  /// Returns the name of the guarantee that a property checks, or `bookkeeping`.
  public static String describe(String property) {
    return of(property).map(Guarantee::toString).getOrElse("bookkeeping");
  }

  /// Returns the name that users see, such as `one owner`.
  @Override
  public String toString() {
    return label;
  }
}
