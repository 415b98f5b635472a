package tern.tools.bench;

/// The measurement of one state-space search.
///
/// @param states the number of distinct states
/// @param transitions the number of transitions
/// @param seconds the duration of the search, without process start-up
/// @param wall the duration in seconds including process start-up
/// @param processor the processor seconds of the process and of those that it started
/// @param bytesPerState the memory that stores the visited states, their index and the paths to
///   them, divided by the number of states; 0 if not measured
/// @param peakBytes the peak resident set size of the process, or 0 if not measured
record Sample(
    long states,
    long transitions,
    double seconds,
    double wall,
    double processor,
    double bytesPerState,
    long peakBytes) {
  /// Returns a measurement that includes no memory use.
  static Sample withoutMemory(
      long states, long transitions, double seconds, double wall, double processor) {
    return new Sample(
        states, transitions, seconds, wall, processor, /* bytesPerState= */ 0, /* peakBytes= */ 0);
  }

  /// Returns the number of distinct states per second.
  double rate() {
    return states / seconds;
  }

  /// Returns how many times as many steps as `other` this search takes in a second of wall time.
  double wallSpeedOver(Sample other) {
    return (transitions / wall) / (other.transitions / other.wall);
  }

  /// Like [#wallSpeedOver], but in a second of processor time.
  double processorSpeedOver(Sample other) {
    return (transitions / processor) / (other.transitions / other.processor);
  }
}
