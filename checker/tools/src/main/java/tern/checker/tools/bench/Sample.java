package tern.checker.tools.bench;

/// The measurement of one state-space search.
///
/// @param states the number of distinct states
/// @param transitions the number of transitions
/// @param seconds the duration of the search, without process start-up
/// @param wall the duration in seconds including process start-up, or 0 if not measured
/// @param bytesPerState the memory that stores the visited states, their index and the paths to
///   them, divided by the number of states; 0 if not measured
/// @param peakBytes the peak resident set size of the process, or 0 if not measured
record Sample(
    long states,
    long transitions,
    double seconds,
    double wall,
    double bytesPerState,
    long peakBytes) {
  /// Returns the number of distinct states per second.
  double rate() {
    return states / seconds;
  }
}
