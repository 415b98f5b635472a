package tern.engine.explore;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// The running counts of an exploration: transitions, levels, failures and question results. Their
/// size does not grow with the number of states.
final class ExplorationTotals {
  final ResultCounts resultCounts = new ResultCounts();

  /// The lowest number of a state with each failure, by the failure's name.
  final SortedMap<String, Integer> firstFailures = new TreeMap<>();

  /// The number of transitions of each event, by the event's id.
  long[] stepsByEvent = new long[64];

  /// The first state with a step of each event, by the event's id. No checkpoint keeps this.
  final Map<Integer, Integer> firstSources = new HashMap<>();

  long transitions;
  int expanded; // states are expanded in the order of their numbers, so this is also the next one
  int levels; // the breadth-first levels that have been begun
  private int levelEnd; // the number of the first state beyond those levels
  private final int questions;

  ExplorationTotals(int questions) {
    this.questions = questions;
  }

  /// Begins a level if the next state to expand is its first. The level then ends with the last of
  /// the `known` states, as all earlier levels have been expanded.
  void beginState(int known) {
    if (expanded == levelEnd) {
      levels++;
      levelEnd = known;
    }
  }

  int completeLevels() {
    return expanded == levelEnd ? levels : levels - 1;
  }

  /// Takes over the counts of a larger search, with all its levels counted as complete.
  void adopt(long transitions, int levels, int expanded) {
    this.transitions = transitions;
    this.levels = levels;
    this.expanded = expanded;
    this.levelEnd = expanded;
  }

  /// Adds the transition counts, failures and property results of a chunk of expanded states to
  /// these totals.
  void add(Chunk chunk) {
    resultCounts.addAll(chunk.resultCounts);
    chunk.failures.forEach((name, state) -> firstFailures.merge(name, state, Math::min));
    long[] counts = chunk.stepsByEvent();
    if (counts.length > stepsByEvent.length) {
      stepsByEvent = Arrays.copyOf(stepsByEvent, counts.length);
    }
    for (int event = 0; event < counts.length; event++) {
      if (stepsByEvent[event] == 0 && counts[event] > 0) {
        firstSources.put(event, chunk.firstSource(event));
      }
      stepsByEvent[event] += counts[event];
      transitions += counts[event];
    }
  }

  /// Serialises all counts in the form that [#read] takes.
  byte[] toBytes() {
    try {
      var bytes = new ByteArrayOutputStream();
      var out = new DataOutputStream(bytes);
      resultCounts.write(out, questions);
      out.writeInt(firstFailures.size());
      for (var failure : firstFailures.entrySet()) {
        out.writeUTF(failure.getKey());
        out.writeInt(failure.getValue());
      }
      out.writeInt(stepsByEvent.length);
      for (long count : stepsByEvent) {
        out.writeLong(count);
      }
      out.writeLong(transitions);
      out.writeInt(expanded);
      out.writeInt(levels);
      out.writeInt(levelEnd);
      return bytes.toByteArray();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Replaces the counts with those read from a checkpoint.
  void read(DataInputStream in) throws IOException {
    resultCounts.read(in, questions);
    firstFailures.clear();
    for (int i = in.readInt(); i > 0; i--) {
      firstFailures.put(in.readUTF(), in.readInt());
    }
    stepsByEvent = new long[in.readInt()];
    for (int event = 0; event < stepsByEvent.length; event++) {
      stepsByEvent[event] = in.readLong();
    }
    transitions = in.readLong();
    expanded = in.readInt();
    levels = in.readInt();
    levelEnd = in.readInt();
  }
}
