package tern.checker.engine;

import java.util.Locale;

/// How a fuzzer chooses its walks.
public enum Strategy {
  /// Random priorities. Most walks go on from a novel state, and a step that aborts is taken back.
  GUIDED,
  /// Random priorities, and no state is copied: the schedule of a novel state is taken again from
  /// the start, half of the time with one step left out and one put in.
  REPLAY,
  /// Every enabled step is equally likely, and every walk begins at the start.
  UNIFORM;

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
