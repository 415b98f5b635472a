package tern.engine.reflect;

import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import tern.engine.reflect.Container.Equality;

/// The facts about a class that are needed to read its instances in one pass.
///
/// @param family a number that two classes share if their instances can be equal
/// @param keepsParts whether an instance always keeps the same parts
/// @param isUnordered whether instances are equal if their parts are, in any order
/// @param showsOrder whether the order of the parts is a [detail][Details]
/// @param hasOwnEquals whether only the class's `equals` knows which instances are equal
@SuppressWarnings("ArrayRecordComponent") // instances are never compared
public record Structure(
    Class<?> type,
    Kind kind,
    @Nullable Container container,
    FieldReader[] fields,
    int family,
    boolean keepsParts,
    boolean isUnordered,
    boolean showsOrder,
    boolean hasOwnEquals) {
  private static final ClassValue<Structure> ALL = PerClass.of(Structure::ofClass);
  private static final AtomicInteger FAMILIES = new AtomicInteger();
  private static final ClassValue<Integer> FAMILY = PerClass.of(it -> FAMILIES.incrementAndGet());

  /// The way in which an instance is read.
  public enum Kind {
    /// An atom, or a plain record of such values, which has no details and never changes.
    SIMPLE,
    /// A value that holds nothing but its parts: those of a container, or else its fields.
    PARTS,
    OTHER
  }

  public static Structure of(Object value) {
    return ALL.get(value.getClass());
  }

  private static Structure ofClass(Class<?> type) {
    var it = ValueType.ofClass(type);
    var container = it.container();
    boolean keepsParts = Immutability.keepsParts(type);
    // As a part, an array would be compared by identity, whereas the class may compare its
    // elements.
    boolean hasArray = it.fields().stream().anyMatch(field -> field.getType().isArray());
    boolean isWhole =
        container != null
            ? container.isTrusted()
            : it.comparesFields()
                || (keepsParts && !hasArray && InstanceFields.areAllFinalContent(type));
    var kind = Immutability.isConstantType(type) ? Kind.SIMPLE : isWhole ? Kind.PARTS : Kind.OTHER;
    boolean hasOwnEquals =
        container != null ? container.equality() == Equality.OWN : !it.comparesFields();
    // A final field that has the name of a hash may hold anything.
    var fields =
        container == null && !it.comparesFields() ? InstanceFields.withCaptured(type) : it.fields();
    return new Structure(
        type,
        kind,
        container,
        FieldReader.of(fields.stream().filter(_ -> kind == Kind.PARTS)),
        FAMILY.get(container != null ? container.family() : type),
        keepsParts,
        it.ignoresOrder() && !hasOwnEquals,
        hasOwnEquals || (container != null && container.hasOwnOrder()),
        hasOwnEquals);
  }

  /// Returns what an instance holds beside its parts, or null for nothing. An `equals` of the
  /// user's may accept an instance of another class.
  public @Nullable Object settings(Object value) {
    if (container != null) {
      return container.settings(value);
    }
    return hasOwnEquals ? type : null;
  }
}
