package tern.engine.actors;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.engine.reflect.PerClass;
import tern.engine.reflect.RecordType;
import tern.engine.report.ValueFormat;

/// Summarises a value for the fuzzer's coverage measurement, as the sorted list of the words in its
/// text; numbers are omitted. Two values thus have the same summary if they differ only in their
/// counters, or in which of their parts is in which protocol phase.
///
/// The words are those of [ValueFormat#stored], because corpora store hashes of summaries. They are
/// taken from the structure of records and collections, which is much faster than writing the text.
final class CoverageSummary {
  private static final Pattern WORD = Pattern.compile("\\p{L}+");
  private static final String SEPARATOR = ", ";
  private static final Set<Class<?>> NUMBERS = Set.of(int.class, long.class);

  /// The words that a class contributes.
  ///
  /// @param names the name of a record, or the text of each constant of an enum
  /// @param parts the accessors of a record's components that may have words, or null if the class
  ///   has its own text
  private record ClassWords(List<Words> names, @Nullable List<Method> parts) {
    /// Returns the words of an enum or a record class.
    static ClassWords of(Class<?> type) {
      if (type.isEnum()) {
        var texts = Stream.of(type.getEnumConstants()).map(it -> Words.of(it.toString()));
        return new ClassWords(texts.toList(), null);
      }
      var record = RecordType.of(type);
      var parts = record.accessors().stream().filter(it -> !NUMBERS.contains(it.getReturnType()));
      return new ClassWords(
          List.of(Words.of(type.getSimpleName())), record.hasOwnText() ? null : parts.toList());
    }
  }

  /// The words of a text, and whether the text may have a hash code, which differs between JVMs.
  private record Words(List<String> words, boolean hasHashCode) {
    static Words of(String text) {
      return new Words(
          WORD.matcher(text).results().map(MatchResult::group).toList(), text.contains("@"));
    }
  }

  private static final ClassValue<ClassWords> CLASS_WORDS = PerClass.of(ClassWords::of);

  /// The distinct words so far in sorted order, and the number of times that each has occurred.
  private String[] words = new String[16];

  private int[] counts = new int[16];
  private int size;
  private boolean hasHashCode;

  private CoverageSummary() {}

  /// Returns the summary of a value, such as `[Idle, Idle, State]`.
  static String of(Object value) {
    var summary = new CoverageSummary();
    summary.collect(value);
    if (summary.hasHashCode) {
      summary = new CoverageSummary();
      summary.add(Words.of(StableText.withoutHashCodes(value)));
    }
    return summary.joined();
  }

  @SuppressWarnings("EnumOrdinal") // it indexes the texts of the constants
  private void collect(@Nullable Object value) {
    if (value instanceof Integer || value instanceof Long) {
      return;
    }
    switch (value) {
      case Enum<?> constant ->
          add(CLASS_WORDS.get(constant.getDeclaringClass()).names.get(constant.ordinal()));
      case Record record -> collectRecord(record, CLASS_WORDS.get(record.getClass()));
      case Boolean truth -> count(truth.toString());
      case Collection<?> elements -> {
        for (var element : elements) {
          collect(element);
        }
      }
      case Map<?, ?> map -> {
        for (var entry : map.entrySet()) {
          collect(entry.getKey());
          collect(entry.getValue());
        }
      }
      case null, default -> add(Words.of(ValueFormat.stored(value)));
    }
  }

  private void collectRecord(Record record, ClassWords ofClass) {
    if (ofClass.parts == null) {
      add(Words.of(ValueFormat.stored(record)));
      return;
    }
    add(ofClass.names.getFirst());
    for (var accessor : ofClass.parts) {
      collect(RecordType.read(accessor, record));
    }
  }

  private void add(Words text) {
    hasHashCode |= text.hasHashCode;
    for (int i = 0; i < text.words.size(); i++) {
      count(text.words.get(i));
    }
  }

  private void count(String word) {
    int at = Arrays.binarySearch(words, 0, size, word);
    if (at < 0) {
      at = -at - 1; // the insertion point
      insert(at, word);
    }
    counts[at]++;
  }

  private void insert(int at, String word) {
    if (size == words.length) {
      words = Arrays.copyOf(words, 2 * size);
      counts = Arrays.copyOf(counts, 2 * size);
    }
    System.arraycopy(words, at, words, at + 1, size - at);
    System.arraycopy(counts, at, counts, at + 1, size - at);
    words[at] = word;
    counts[at] = 0;
    size++;
  }

  private String joined() {
    var text = new StringBuilder(256).append('[');
    for (int i = 0; i < size; i++) {
      text.repeat(words[i] + SEPARATOR, counts[i]);
    }
    if (size > 0) {
      text.setLength(text.length() - SEPARATOR.length());
    }
    return text.append(']').toString();
  }
}
