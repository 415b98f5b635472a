package tern.cli.api;

import static java.lang.reflect.Modifier.isAbstract;
import static java.lang.reflect.Modifier.isFinal;
import static java.lang.reflect.Modifier.isProtected;
import static java.lang.reflect.Modifier.isPublic;
import static java.lang.reflect.Modifier.isStatic;
import static java.util.stream.Collectors.joining;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Lists everything about a stable type that a program can depend on, one fact per line.
final class Signatures {
  /// The records that programs build or take apart, with the records that are nested in these
  /// types. Any other record may gain components, so only its accessors are stable.
  private static final Set<String> FIXED_RECORDS =
      Set.of(
          "tern.checker.engine.Effect",
          "tern.checker.engine.Link",
          "tern.checker.engine.Move",
          "tern.checker.engine.Step",
          "tern.checker.tlc.ActionCall",
          "tern.checker.tlc.TraceStep",
          "tern.checker.value.Bool",
          "tern.checker.value.Int",
          "tern.checker.value.Str",
          "tern.harness.Register",
          "tern.harness.Sequential",
          "tern.kernel.Dir",
          "tern.kernel.Effect",
          "tern.kernel.Event",
          "tern.kernel.Input",
          "tern.kernel.Rank",
          "tern.kernel.Transition",
          "tern.kernel.session.Client",
          "tern.runtime.Answer",
          "tern.runtime.Host",
          "tern.runtime.Operation",
          "tern.runtime.Request",
          "tern.runtime.TreeChange",
          "tern.runtime.local.Site");

  private Signatures() {}

  /// Returns a type and its stable nested types, sorted by name.
  static List<Class<?>> withNested(Class<?> type) {
    var nested =
        Arrays.stream(type.getDeclaredClasses())
            .filter(it -> isPublic(it.getModifiers()) && !isInternal(it))
            .sorted(Comparator.comparing(Class::getName))
            .flatMap(it -> withNested(it).stream());
    return Stream.<Class<?>>concat(Stream.of(type), nested).toList();
  }

  /// Returns the name of a type, followed by an indented line for each of its stable signatures.
  static String of(Class<?> type) {
    return lines(type).stream().collect(joining("\n  ", type.getName() + "\n  ", "\n"));
  }

  private static boolean isInternal(AnnotatedElement element) {
    return (element instanceof Class<?> type
            && type.getName().matches("tern\\.(engine|support|tla)\\..*"))
        || element.isAnnotationPresent(tern.kernel.Internal.class)
        || element.isAnnotationPresent(tern.engine.Internal.class);
  }

  private static Set<String> lines(Class<?> type) {
    var lines = new TreeSet<String>();
    boolean mayGrow = type.isRecord() && !FIXED_RECORDS.contains(type.getNestHost().getName());
    lines.add(type.isInterface() ? "interface" : type.isRecord() ? "record" : "class");
    if (type.isRecord()
        && !mayGrow
        && Arrays.stream(type.getRecordComponents()).noneMatch(Signatures::isInternal)) {
      lines.add(
          Arrays.stream(type.getRecordComponents())
              .map(it -> name(it.getGenericType()) + " " + it.getName())
              .collect(joining(", ", "components(", ")")));
    }
    supertypes(type)
        .filter(it -> isVisible(it) && !isInternal(it) && it != Object.class)
        .filter(it -> it.getName().startsWith("tern.") || !(type.isRecord() || type.isEnum()))
        .forEach(it -> lines.add("extends " + name(it)));
    if (!type.isSealed() && !isFinal(type.getModifiers())) {
      lines.add("extensible");
      Arrays.stream(type.getMethods())
          .filter(it -> isAbstract(it.getModifiers()))
          .forEach(it -> lines.add("requires " + it.getName() + parameters(it)));
    }
    visible(type.getDeclaredConstructors())
        .filter(_ -> !mayGrow)
        .forEach(it -> lines.add("new" + parameters(it)));
    visible(type.getDeclaredMethods())
        .filter(it -> !List.of("equals", "hashCode", "toString").contains(it.getName()))
        .forEach(it -> lines.add(method(it)));
    visible(type.getDeclaredFields()).forEach(it -> lines.add(member(it, it.getGenericType())));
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

  private static <M extends Member & AnnotatedElement> Stream<M> visible(M[] members) {
    return Arrays.stream(members)
        .filter(it -> !it.isSynthetic() && !isInternal(it))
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
