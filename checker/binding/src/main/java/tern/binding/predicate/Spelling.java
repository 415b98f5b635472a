package tern.binding.predicate;

import io.vavr.Tuple;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import tern.binding.load.ProtocolFactory;
import tern.harness.Address;
import tern.harness.World;
import tern.support.Suggestions;
import tern.tla.translate.ByName;

/// Finds misspelt strings in a predicate on the states of a user's class.
public final class Spelling {
  private static final Pattern STRING = Pattern.compile("(\\[\\s*)?\"((?:[^\"\\\\]|\\\\.)*+)\"");

  // The groups of STRING.
  private static final int OPENING_BRACKET = 1;
  private static final int CONTENTS = 2;

  private Spelling() {}

  /// Describes a string that is no word of the protocol's types or states, but resembles one. Keys,
  /// as in `f["key"]`, are checked on evaluation, and strings with escapes are not checked.
  public static Optional<String> mistake(String predicate, Object protocol, Stream<?> states) {
    var strings =
        STRING
            .matcher(predicate)
            .results()
            .filter(it -> it.group(OPENING_BRACKET) == null)
            .map(it -> it.group(CONTENTS))
            .filter(it -> !it.contains("\\"))
            .toList();
    var known = new HashSet<Object>();
    addReachable(List.of(protocol, List.of(protocol.getClass().getNestMembers())), known);
    states.takeWhile(_ -> !known.containsAll(strings)).forEach(it -> addReachable(it, known));
    var words =
        known.stream().filter(String.class::isInstance).map(String::valueOf).sorted().toList();
    return strings.stream()
        .filter(it -> !known.contains(it))
        .flatMap(it ->
            near(it, words)
                .map(word -> "no value \"%s\", did you mean \"%s\"?".formatted(it, word)))
        .findFirst();
  }

  /// Returns the words that resemble a string. A short string must share their first letter.
  private static Stream<String> near(String text, List<String> words) {
    var cases = Stream.of(text, text.toUpperCase(Locale.ROOT), text.toLowerCase(Locale.ROOT));
    return Stream.concat(
            words.stream().filter(text::equalsIgnoreCase),
            cases.flatMap(it -> Suggestions.to(it, words).stream()))
        .filter(it -> text.length() > 3 || it.regionMatches(/* ignoreCase= */ true, 0, text, 0, 1));
  }

  /// Adds an object, and every object, type and word that can be reached from it, to `known`.
  private static void addReachable(@Nullable Object object, Set<Object> known) {
    if (object != null && known.add(object)) {
      parts(object).forEach(it -> addReachable(it, known));
    }
  }

  private static Stream<?> parts(Object object) {
    return switch (object) {
      case Class<?> it when it.isEnum() -> Stream.of(it.getEnumConstants());
      case Class<?> it when it.isRecord() ->
          Stream.of(ByName.tag(it), List.of(it.getRecordComponents()));
      case Class<?> it when it.isSealed() -> Stream.of(it.getPermittedSubclasses());
      case RecordComponent it -> Stream.of(it.getGenericType());
      case ParameterizedType it -> Stream.of(it.getRawType(), List.of(it.getActualTypeArguments()));
      case Type _, Number _, Boolean _ -> Stream.empty();
      case Enum<?> it -> Stream.of(it.toString(), it.getDeclaringClass());
      case World<?> it -> Stream.of(it.variables());
      case Record it when !(it instanceof Address) ->
          Stream.concat(
              Stream.of(it.getClass()),
              Stream.of(it.getClass().getRecordComponents())
                  .map(part -> ProtocolFactory.read(part, it)));
      case Map<?, ?> it -> Stream.of(it.keySet(), it.values());
      case Iterable<?> it -> StreamSupport.stream(it.spliterator(), false);
      case Optional<?> it -> it.stream();
      case Tuple it -> Stream.of(it.toSeq());
      default -> Stream.of(object.toString());
    };
  }
}
