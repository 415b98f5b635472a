package tern.ceph.model.claims;

import java.util.Locale;
import java.util.stream.Stream;
import tern.kernel.invariant.Guarantee;

/// The extent to which a run has checked one property, and the result.
///
/// @param note a phrase that qualifies the status, such as how often a sampled property was
///   checked; may be empty
public record PropertyStatus(String name, Origin origin, Status status, String note) {
  /// The groups of properties that commands check or leave out together.
  public enum Origin {
    /// An invariant or step property of the kernel.
    SAFETY,
    /// A property that `tern liveness` checks.
    LIVENESS,
    /// An `INVARIANT` of the model's file that the kernel does not define.
    OWN_INVARIANT,
    /// A `PROPERTY` of the model's file that the kernel does not define.
    OWN_PROPERTY
  }

  /// The status of a property or guarantee, from the strongest claim to the weakest result.
  public enum Status {
    /// Decided: true in every reachable state.
    HOLDS,
    /// Decided and true, but the definition exempts cases that the model may have.
    EXEMPTED,
    /// True wherever the run has looked, which is not everywhere.
    SAMPLED,
    /// Not checked.
    LEFT_OUT,
    /// Decided: false somewhere.
    VIOLATED;

    /// Whether the property was decided, and is true.
    public boolean isTrue() {
      return this == HOLDS || this == EXEMPTED;
    }

    /// Returns the value in JSON, such as `left out`.
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  PropertyStatus with(Status other, String otherNote) {
    return new PropertyStatus(name, origin, other, otherNote);
  }

  /// Whether the property comes from the model's file.
  public boolean isOwn() {
    return origin == Origin.OWN_INVARIANT || origin == Origin.OWN_PROPERTY;
  }

  /// Whether a violation of the property casts doubt on a guarantee that does not include it. A
  /// `PROPERTY` may be a guarantee of the module `Guarantees`. Any other temporal property may be
  /// violated by a trace that never makes progress.
  boolean speaksAgainst(Guarantee guarantee) {
    if (origin != Origin.LIVENESS && origin != Origin.OWN_PROPERTY) {
      return false;
    }
    return Stream.of(Guarantee.values())
        .filter(it -> it.toString().replace(" ", "").equalsIgnoreCase(name))
        .findFirst()
        .map(named -> guarantee.properties().containsAll(named.properties()))
        .orElse(guarantee == Guarantee.NO_HANG);
  }
}
