package tern.checker.page;

import static java.util.stream.Collectors.joining;

import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.IntStream;
import tern.kernel.Event;
import tern.kernel.Message;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Shape;
import tern.kernel.session.Call;
import tern.words.codec.Anatomy;
import tern.words.codec.JavaType;

/// Writes down what [Anatomy] finds by reflection, as the source of a class with the same methods:
/// a browser has no reflection.
final class AnatomySource {
  /// What is asked for by name; all else is found from here.
  private static final List<Class<?>> ROOTS =
      List.of(Cluster.class, Event.class, Message.class, Call.class, Budget.class, Shape.class);

  private final SequencedMap<Class<?>, String> records = new LinkedHashMap<>();
  private final SequencedMap<Class<?>, String> sealed = new LinkedHashMap<>();

  private AnatomySource() {}

  /// The source of the class `Anatomy` in a package.
  static String in(String name) {
    var source = new AnatomySource();
    ROOTS.forEach(source::add);
    return source.text(name);
  }

  private void add(Class<?> type) {
    if (records.containsKey(type) || sealed.containsKey(type)) {
      return;
    }
    if (Anatomy.isRecord(type)) {
      records.put(type, "");
      records.put(type, parts(type));
      return;
    }
    var alternatives = Anatomy.alternatives(type);
    if (!alternatives.isEmpty()) {
      sealed.put(type, alternatives.stream().map(AnatomySource::literal).collect(joining(", ")));
      alternatives.forEach(this::add);
    }
  }

  private String parts(Class<?> type) {
    var components = Anatomy.parts(type).components();
    components.forEach(component -> addAll(component.type()));
    var fields =
        components.stream()
            .map(it ->
                "new Component(\"%s\", %s, o -> ((%s) o).%s())"
                    .formatted(it.name(), source(it.type()), type.getCanonicalName(), it.name()))
            .collect(joining(",\n            "));
    RecordComponent[] declared = type.getRecordComponents();
    var arguments =
        IntStream.range(0, declared.length)
            .mapToObj(i -> "(%s) a[%d]".formatted(name(declared[i]), i))
            .collect(joining(", "));
    return "new Parts(List.of(%s),\n        a -> new %s(%s))"
        .formatted(fields, type.getCanonicalName(), arguments);
  }

  private void addAll(JavaType type) {
    add(type.raw());
    type.arguments().forEach(this::addAll);
  }

  private static String name(RecordComponent component) {
    return component.getGenericType().getTypeName().replace('$', '.');
  }

  private static String literal(Class<?> type) {
    return type.getCanonicalName() + ".class";
  }

  private static String source(JavaType type) {
    return type.arguments().isEmpty()
        ? "JavaType.of(%s)".formatted(literal(type.raw()))
        : "new JavaType(%s, List.of(%s))"
            .formatted(
                literal(type.raw()),
                type.arguments().stream().map(AnatomySource::source).collect(joining(", ")));
  }

  private String text(String name) {
    var puts = new StringBuilder();
    var methods = new StringBuilder();
    int number = 0;
    for (var entry : records.entrySet()) {
      puts.append(
          "    RECORDS.put(%s, Anatomy::r%d);\n".formatted(literal(entry.getKey()), number));
      methods.append(
          "\n  private static Parts r%d() {\n    return %s;\n  }\n"
              .formatted(number++, entry.getValue()));
    }
    for (var entry : sealed.entrySet()) {
      puts.append(
          "    SEALED.put(%s, List.of(%s));\n"
              .formatted(literal(entry.getKey()), entry.getValue()));
    }
    return String.join(
        "\n",
        Arrays.asList(
            "package " + name + ";",
            "",
            "import java.util.HashMap;",
            "import java.util.List;",
            "import java.util.Map;",
            "import java.util.Objects;",
            "import java.util.function.Supplier;",
            "import tern.words.codec.Anatomy.Component;",
            "import tern.words.codec.Anatomy.Parts;",
            "import tern.words.codec.JavaType;",
            "",
            "/// What the types of the kernel are made of, without reflection. Made by the build.",
            "@SuppressWarnings(\"unchecked\")",
            "public final class Anatomy {",
            "  private static final Map<Class<?>, Supplier<Parts>> RECORDS = new HashMap<>();",
            "  private static final Map<Class<?>, List<Class<?>>> SEALED = new HashMap<>();",
            "",
            "  static {",
            puts + "  }",
            "",
            "  private Anatomy() {}",
            "",
            "  public static boolean isRecord(Class<?> type) {",
            "    return RECORDS.containsKey(type);",
            "  }",
            "",
            "  public static Parts parts(Class<?> type) {",
            "    return Objects.requireNonNull(RECORDS.get(type)).get();",
            "  }",
            "",
            "  public static List<Class<?>> alternatives(Class<?> type) {",
            "    return SEALED.getOrDefault(type, List.of());",
            "  }",
            methods + "}",
            ""));
  }
}
