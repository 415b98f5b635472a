package tern.checker;

import static java.lang.reflect.Modifier.isAbstract;
import static java.lang.reflect.Modifier.isFinal;
import static java.lang.reflect.Modifier.isProtected;
import static java.lang.reflect.Modifier.isPublic;
import static java.lang.reflect.Modifier.isStatic;
import static java.util.stream.Collectors.joining;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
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

/// Lists everything about a type that a program can depend on, one fact per line.
final class Signatures {
  /// Marks a method that a user's subtype has to implement.
  static final String REQUIRED = "requires ";

  private Signatures() {}

  /// Prints the signatures of the packages that the arguments name. To pin a release, run it with
  /// that release's classes on the class path.
  static void main(String[] packages) {
    new ClassFileImporter()
        .importPackages(packages).stream()
            .filter(type -> List.of(packages).contains(type.getPackageName()))
            .sorted(Comparator.comparing(JavaClass::getName))
            .map(JavaClass::reflect)
            .filter(Signatures::isVisible)
            .forEach(type -> {
              System.out.println(type.getName());
              declared(type).forEach(line -> System.out.println("  " + line));
            });
  }

  /// Returns the signature lines of a type, including its inherited methods.
  static Set<String> of(Class<?> type) {
    var lines = declared(type);
    Arrays.stream(type.getMethods()).map(Signatures::method).forEach(lines::add);
    return lines;
  }

  private static Set<String> declared(Class<?> type) {
    var lines = new TreeSet<String>();
    if (!isVisible(type)) {
      return lines;
    }
    lines.add(type.isInterface() ? "interface" : type.isRecord() ? "record" : "class");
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
    visible(type.getDeclaredConstructors()).forEach(it -> lines.add("new" + parameters(it)));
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
