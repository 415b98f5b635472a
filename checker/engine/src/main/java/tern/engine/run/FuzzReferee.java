package tern.engine.run;

import tern.engine.fuzz.UnrepeatedViolation;

/// Decides whether a `Fuzz.run` may report a violation.
public interface FuzzReferee {
  /// Accepts every violation.
  FuzzReferee NONE = new FuzzReferee() {};

  default boolean confirms(FuzzFinding<?, ?> finding) {
    return true;
  }

  default boolean confirms(UnrepeatedViolation violation) {
    return true;
  }
}
