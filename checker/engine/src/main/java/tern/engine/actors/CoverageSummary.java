package tern.engine.actors;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.engine.reflect.HashMixer;
import tern.engine.reflect.PerClass;
import tern.engine.reflect.RecordType;
import tern.engine.report.ValueFormat;
import tern.engine.store.CacheSlots;
import tern.engine.store.SlowPath;

/// Summarises a value for the fuzzer's coverage measurement, as the sorted list of the words in its
/// text; numbers are omitted. Two values thus have the same summary if they differ only in their
/// counters, or in which of their parts is in which protocol phase. Thread-safe.
///
/// The words are those of [ValueFormat#stored], because corpora store hashes of summaries. They are
/// taken from the structure of records and collections, which is much faster than writing the text.
/// A recent summary is found by the sum of its words' hashes, without sorting them.
final class CoverageSummary {
  private static final int RECENT_BITS = 12;
  private static final int PRINTED_BITS = 8;
  private static final Set<Class<?>> NUMBERS = Set.of(int.class, long.class);
  private static final Words TRUE = Words.of("true");
  private static final Words FALSE = Words.of("false");
  private static final ClassValue<ClassWords> CLASS_WORDS = PerClass.of(ClassWords::of);

  private final @Nullable Recent[] recent = new Recent[1 << RECENT_BITS];

  /// The latest parts whose texts had to be written. A successor shares most with its parent.
  private final @Nullable Printed[] printed = new Printed[1 << PRINTED_BITS];

  private record Recent(long sum, String summary) {}

  private record Printed(Object value, Words words) {}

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

  /// A text, with the sum of its words' hashes.
  ///
  /// @param hasHashCode whether the text may have a hash code, which differs between JVMs
  private record Words(String text, long sum, boolean hasHashCode) {
    private static final Pattern WORD = Pattern.compile("\\p{L}+");

    static Words of(String text) {
      long sum = 0;
      long word = 0;
      for (int i = 0; i < text.length(); i++) {
        char c = text.charAt(i);
        boolean mayBeLetter = Character.isLetter(c) || Character.isSurrogate(c);
        sum += mayBeLetter ? 0 : word;
        word = mayBeLetter ? HashMixer.mix(word, c) : 0;
      }
      return new Words(text, sum + word, text.contains("@"));
    }

    Stream<String> each() {
      return WORD.matcher(text).results().map(MatchResult::group);
    }
  }

  /// Returns the summary of a value, such as `[Idle, Idle, State]`.
  String of(Object value) {
    var texts = new ArrayList<Words>(32);
    collect(value, texts);
    long sum = 0;
    for (var text : texts) {
      if (text.hasHashCode) {
        return sorted(List.of(Words.of(StableText.withoutHashCodes(value))));
      }
      sum += text.sum;
    }
    int slot = CacheSlots.of(sum, RECENT_BITS);
    var known = recent[slot];
    if (known == null || known.sum != sum) {
      known = new Recent(sum, SlowPath.call(() -> sorted(texts)));
      recent[slot] = known;
    }
    return known.summary;
  }

  private static String sorted(List<Words> texts) {
    return texts.stream().flatMap(Words::each).sorted().toList().toString();
  }

  @SuppressWarnings("EnumOrdinal") // it indexes the texts of the constants
  private void collect(@Nullable Object value, List<Words> texts) {
    if (value instanceof Integer || value instanceof Long) {
      return;
    }
    switch (value) {
      case Enum<?> constant ->
          texts.add(CLASS_WORDS.get(constant.getDeclaringClass()).names.get(constant.ordinal()));
      case Record record -> collectRecord(record, CLASS_WORDS.get(record.getClass()), texts);
      case Boolean truth -> texts.add(truth ? TRUE : FALSE);
      case Collection<?> elements -> {
        for (var element : elements) {
          collect(element, texts);
        }
      }
      case Map<?, ?> map -> {
        for (var entry : map.entrySet()) {
          collect(entry.getKey(), texts);
          collect(entry.getValue(), texts);
        }
      }
      case null -> texts.add(Words.of(ValueFormat.stored(null)));
      default -> texts.add(ofText(value));
    }
  }

  @SuppressWarnings("ReferenceEquality") // the cache recognises an object
  private Words ofText(Object value) {
    int slot = CacheSlots.of(System.identityHashCode(value), PRINTED_BITS);
    var known = printed[slot];
    if (known == null || known.value != value) {
      known = new Printed(value, Words.of(ValueFormat.stored(value)));
      printed[slot] = known;
    }
    return known.words;
  }

  private void collectRecord(Record record, ClassWords ofClass, List<Words> texts) {
    if (ofClass.parts == null) {
      texts.add(ofText(record));
      return;
    }
    texts.add(ofClass.names.getFirst());
    for (var accessor : ofClass.parts) {
      collect(RecordType.read(accessor, record), texts);
    }
  }
}
