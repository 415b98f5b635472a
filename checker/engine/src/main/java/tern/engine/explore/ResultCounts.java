package tern.engine.explore;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tern.engine.system.Question;

/// Counts states by their combination of question results, and records the first state that has
/// each combination.
final class ResultCounts {
  /// A number above that of every state.
  private static final int NO_STATE = Integer.MAX_VALUE;

  /// The states that have one combination of results.
  private static final class Group {
    private final BitSet falses = new BitSet();
    private long count;
    private int first = NO_STATE;
  }

  private final Map<BitSet, Group> groups = new LinkedHashMap<>();
  private @Nullable Group latest;

  /// Counts one state. `falses` has the indices of the [Question]s that are false in the state.
  void add(BitSet falses, int state) {
    add(falses, 1, state);
  }

  void addAll(ResultCounts other) {
    other.groups.values().forEach(group -> add(group.falses, group.count, group.first));
  }

  private void add(BitSet falses, long count, int first) {
    var group = latest != null && latest.falses.equals(falses) ? latest : groups.get(falses);
    if (group == null) {
      group = new Group();
      group.falses.or(falses);
      groups.put(group.falses, group);
    }
    group.count += count;
    group.first = Math.min(group.first, first);
    latest = group;
  }

  /// Returns those of the given questions that are false in some state, each with the first such
  /// state.
  Map<Integer, Integer> firstFalse(BitSet questions) {
    var first = new TreeMap<Integer, Integer>();
    for (var group : groups.values()) {
      if (group.falses.intersects(questions)) {
        group.falses.stream()
            .filter(questions::get)
            .forEach(question -> first.merge(question, group.first, Math::min));
      }
    }
    return first;
  }

  /// Writes the counts to a checkpoint. A combination is saved as the questions that are true.
  void write(DataOutputStream out, int questions) throws IOException {
    out.writeInt(groups.size());
    for (var group : groups.values()) {
      var truths = group.falses.get(0, questions);
      truths.flip(0, questions);
      for (long word : Arrays.copyOf(truths.toLongArray(), words(questions))) {
        out.writeLong(word);
      }
      out.writeLong(group.count);
      out.writeInt(group.first);
    }
  }

  /// Replaces the counts with those read from a checkpoint.
  void read(DataInputStream in, int questions) throws IOException {
    groups.clear();
    latest = null;
    var truths = new long[words(questions)];
    for (int i = in.readInt(); i > 0; i--) {
      for (int word = 0; word < truths.length; word++) {
        truths[word] = in.readLong();
      }
      var falses = BitSet.valueOf(truths);
      falses.flip(0, questions);
      add(falses, in.readLong(), in.readInt());
    }
  }

  private static int words(int questions) {
    return Math.max(1, Math.ceilDiv(questions, Long.SIZE));
  }

  /// Returns a verdict for each property in `questions`, based on the states counted so far.
  List<QuestionResult> verdicts(List<? extends Question<?, ?>> questions) {
    var verdicts = new ArrayList<QuestionResult>();
    for (int index = 0; index < questions.size(); index++) {
      verdicts.add(verdict(questions.get(index), index));
    }
    return verdicts;
  }

  private QuestionResult verdict(Question<?, ?> question, int index) {
    boolean reach = question.kind() == Question.Kind.REACH;
    long states = 0;
    int witness = NO_STATE;
    for (var group : groups.values()) {
      boolean isTrue = !group.falses.get(index);
      states += isTrue ? group.count : 0;
      boolean isWitness = reach ? isTrue : !isTrue;
      if (isWitness) {
        witness = Math.min(witness, group.first);
      }
    }
    boolean hasWitness = witness != NO_STATE;
    return new QuestionResult(
        question.name(),
        question.kind(),
        /* holds= */ reach == hasWitness,
        states,
        hasWitness ? OptionalInt.of(witness) : OptionalInt.empty());
  }
}
