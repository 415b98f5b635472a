package tern.cli.command;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import picocli.CommandLine.Model.OptionSpec;
import tern.cli.command.AppliesTo.ProtocolKind;

/// Predicates that select options by their declarations, for [Subcommand#refuseIf].
public final class OptionFilters {
  private OptionFilters() {}

  /// Selects the options that apply to `kind` and to no other kind of protocol.
  public static Predicate<OptionSpec> onlyFor(ProtocolKind kind) {
    return option -> kinds(option).equals(List.of(kind));
  }

  /// Selects the options that do not apply to `kind`.
  static Predicate<OptionSpec> notFor(ProtocolKind kind) {
    return option -> !kinds(option).contains(kind);
  }

  /// Selects the options that are marked [NotOnSpark].
  public static Predicate<OptionSpec> notOnSpark() {
    return option -> annotation(option, NotOnSpark.class).isPresent();
  }

  /// Selects the options that are fields of the class `mixin`.
  public static Predicate<OptionSpec> declaredIn(Class<?> mixin) {
    return option -> option.userObject() instanceof Field it && it.getDeclaringClass() == mixin;
  }

  /// Returns an annotation of the field or method that declares `option`.
  public static <A extends Annotation> Optional<A> annotation(OptionSpec option, Class<A> type) {
    return option.userObject() instanceof AnnotatedElement declaration
        ? Optional.ofNullable(declaration.getAnnotation(type))
        : Optional.empty();
  }

  private static List<ProtocolKind> kinds(OptionSpec option) {
    return List.of(
        annotation(option, AppliesTo.class).map(AppliesTo::value).orElseGet(ProtocolKind::values));
  }
}
