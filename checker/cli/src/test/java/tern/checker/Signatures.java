package tern.checker;

import static java.lang.reflect.Modifier.isAbstract;
import static java.lang.reflect.Modifier.isFinal;
import static java.lang.reflect.Modifier.isProtected;
import static java.lang.reflect.Modifier.isPublic;
import static java.lang.reflect.Modifier.isStatic;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.net.URISyntaxException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Lists everything about a type that a program can depend on, one fact per line.
final class Signatures {
  /// Marks a method that a user's subtype has to implement.
  static final String REQUIRED = "requires ";

  private Signatures() {}

  /// Returns the stable types in the directory or jar that holds `member`, sorted by name.
  static List<Class<?>> stableTypes(Class<?> member) throws IOException, URISyntaxException {
    var place = Path.of(member.getProtectionDomain().getCodeSource().getLocation().toURI());
    try (var jar = Files.isDirectory(place) ? null : FileSystems.newFileSystem(place)) {
      var root = jar == null ? place : jar.getPath("/");
      try (var files = Files.walk(root)) {
        return files
            .map(it -> root.relativize(it).toString())
            .filter(it -> it.endsWith(".class"))
            .map(it -> it.replace(".class", "").replace('/', '.'))
            .sorted()
            .<Class<?>>map(it -> Class.forName(member.getModule(), it))
            .filter(it -> isVisible(it) && !isInternal(it))
            .toList();
      }
    }
  }

  /// Returns the name of a type, followed by an indented line for each of its stable signatures.
  static String stable(Class<?> type) {
    return declared(type, it -> !isInternal(it)).stream()
        .collect(joining("\n  ", type.getName() + "\n  ", "\n"));
  }

  /// Whether a member is marked as internal, or a type or anything that encloses it.
  static boolean isInternal(AnnotatedElement element) {
    return element.isAnnotationPresent(tern.kernel.Internal.class)
        || element.isAnnotationPresent(tern.checker.engine.Internal.class)
        || (element instanceof Class<?> type
            && isInternal(
                Objects.<AnnotatedElement>requireNonNullElse(
                    type.getEnclosingClass(), type.getPackage())));
  }

  /// Returns the signature lines of a type, including its inherited methods.
  static Set<String> of(Class<?> type) {
    var lines = declared(type, _ -> true);
    Arrays.stream(type.getMethods()).map(Signatures::method).forEach(lines::add);
    return lines;
  }

  private static Set<String> declared(Class<?> type, Predicate<AnnotatedElement> wanted) {
    var lines = new TreeSet<String>();
    if (!isVisible(type)) {
      return lines;
    }
    lines.add(type.isInterface() ? "interface" : type.isRecord() ? "record" : "class");
    if (type.isRecord()) {
      lines.add(
          Arrays.stream(type.getRecordComponents())
              .map(it -> name(it.getGenericType()) + " " + it.getName())
              .collect(joining(", ", "components(", ")")));
    }
    supertypes(type)
        .filter(it -> isVisible(it) && it != Object.class)
        .filter(it -> it.getName().startsWith("tern.") || !(type.isRecord() || type.isEnum()))
        .forEach(it -> lines.add("extends " + name(it)));
    if (!type.isSealed() && !isFinal(type.getModifiers())) {
      lines.add("extensible");
      Arrays.stream(type.getMethods())
          .filter(it -> isAbstract(it.getModifiers()))
          .forEach(it -> lines.add(REQUIRED + it.getName() + parameters(it)));
    }
    visible(type.getDeclaredConstructors())
        .filter(wanted)
        .forEach(it -> lines.add("new" + parameters(it)));
    visible(type.getDeclaredMethods())
        .filter(wanted)
        .filter(it -> !List.of("equals", "hashCode", "toString").contains(it.getName()))
        .forEach(it -> lines.add(method(it)));
    visible(type.getDeclaredFields())
        .filter(wanted)
        .forEach(it -> lines.add(member(it, it.getGenericType())));
    return lines;
  }

  private static Stream<Class<?>> supertypes(Class<?> type) {
    return Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
        .flatMap(it -> Stream.concat(Stream.of(it), supertypes(it)));
  }

  private static boolean isVisible(Class<?> type) {
    var outer = type.getEnclosingClass();
    return isPublic(type.getModifiers()) && (outer == null || isVisible(outer));
  }

  private static <M extends Member> Stream<M> visible(M[] members) {
    return Arrays.stream(members)
        .filter(it -> !it.isSynthetic())
        .filter(it -> isPublic(it.getModifiers()) || isProtected(it.getModifiers()));
  }

  private static String method(Method method) {
    return member(method, method.getGenericReturnType()) + parameters(method);
  }

  private static String member(Member member, Type type) {
    return (isStatic(member.getModifiers()) ? "static " : "") + name(type) + " " + member.getName();
  }

  private static String parameters(Executable it) {
    var thrown = names(it.getGenericExceptionTypes());
    return "(%s%s)".formatted(names(it.getGenericParameterTypes()), it.isVarArgs() ? "..." : "")
        + (thrown.isEmpty() ? "" : " throws " + thrown);
  }

  private static String names(Type[] types) {
    return Arrays.stream(types).map(Signatures::name).collect(joining(", "));
  }

  private static String name(Type type) {
    return type.getTypeName().replace("java.lang.", "");
  }
}
