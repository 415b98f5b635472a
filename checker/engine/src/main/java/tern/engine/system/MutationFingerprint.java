package tern.engine.system;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.ConcurrentModificationException;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.InvalidProtocolException;
import tern.engine.reflect.HashMixer;
import tern.engine.reflect.Immutability;
import tern.engine.reflect.InstanceFields;
import tern.engine.reflect.ValueType;

/// A 64-bit hash of the content of a user's value, by which a change in place is detected.
/// `hashCode` would not do: it stays the same when a set gains 0, when a map gains a key that
/// equals its value, and when an array or the order of a set changes.
public final class MutationFingerprint {
  /// The fingerprint of every value that has no modifiable part.
  public static final long CONSTANT = 0;

  // The lowest `FLAG_BITS` bits of any other fingerprint hold these flags.
  private static final long MODIFIABLE = 1;
  private static final long BY_IDENTITY = 2;
  private static final int FLAG_BITS = 2;

  /// The number of a message's parts that are read. A message may share a large payload with
  /// others, refer to its whole history, or contain an infinite lazy collection.
  private static final int MAX_MESSAGE_PARTS = 500;

  private long flags;
  private long partsLeft;

  /// The objects of ordinary classes that have been visited, as these may refer to each other.
  private @Nullable Set<Object> visited;

  private final Scope scope;

  /// The parts of an object that are hashed.
  private enum Scope {
    FIELDS,
    FIELDS_AND_CAPTURED_VARIABLES,
    /// The fields, but not those of an inner object without `equals`.
    DATA
  }

  private MutationFingerprint(Scope scope) {
    this.scope = scope;
    this.partsLeft = scope == Scope.DATA ? MAX_MESSAGE_PARTS : Long.MAX_VALUE;
  }

  /// Returns a hash of an object's fields and of the variables that it has captured, or 0 if they
  /// cannot be read.
  public static long ofCode(Object owner) {
    try {
      return new MutationFingerprint(Scope.FIELDS_AND_CAPTURED_VARIABLES).hash(owner);
    } catch (RuntimeException | StackOverflowError ignored) {
      return 0;
    }
  }

  /// Returns a hash of the first parts of a simulated message, or 0 if it cannot be read. An inner
  /// object without `equals` may be a node or a callback, whose state is no part of the message.
  public static long ofMessage(Object message) {
    var _ = readMessage(message); // lets hashCode fill any lazily computed field
    return readMessage(message);
  }

  private static long readMessage(Object message) {
    try {
      var fingerprint = new MutationFingerprint(Scope.DATA);
      var type = ValueType.of(message);
      boolean hasFields =
          type.kind() == ValueType.Kind.OBJECT
              && type.byIdentity()
              && !message.getClass().isHidden();
      return hasFields ? fingerprint.fields(type, message) : fingerprint.hash(message);
    } catch (RuntimeException | AssertionError | StackOverflowError ignored) {
      return 0;
    }
  }

  /// Returns the fingerprint of a value.
  public static long of(@Nullable Object value) {
    if (Immutability.isConstant(value)) {
      return CONSTANT;
    }
    var fingerprint = new MutationFingerprint(Scope.FIELDS);
    try {
      long hash = fingerprint.hash(value);
      return hash << FLAG_BITS | fingerprint.flags | MODIFIABLE;
    } catch (ConcurrentModificationException ignored) {
      throw changed("a collection that several states share is changed in place");
    }
  }

  /// Whether `value` no longer has the fingerprint `before`.
  public static boolean differs(long before, @Nullable Object value) {
    return before != CONSTANT && of(value) != before;
  }

  /// Whether a part of the value with this fingerprint lacks `equals` or `hashCode` of its own.
  public static boolean hasIdentity(long fingerprint) {
    return (fingerprint & BY_IDENTITY) != 0;
  }

  /// Returns the exception for a value that was changed in place.
  public static InvalidProtocolException changed(String mistake) {
    return new InvalidProtocolException(
        mistake,
        "change only a copy, before it goes into a step, or mark a field as transient if no step or property reads it");
  }

  private long hash(@Nullable Object value) {
    if (partsLeft-- <= 0 || value == null) {
      return 0;
    }
    if (ValueType.isAtom(value)) {
      return value instanceof Long number ? number : value.hashCode();
    }
    if (value instanceof Record && Immutability.isSimple(value)) { // it can only be replaced
      return HashMixer.mix(value.getClass().hashCode(), value.hashCode());
    }
    var type = ValueType.of(value);
    if (scope == Scope.DATA && isReference(type, value)) {
      return type.hashCode();
    }
    if (scope == Scope.FIELDS_AND_CAPTURED_VARIABLES && isLazy(type)) { // it can only be replaced
      return System.identityHashCode(value);
    }
    flags |= type.byIdentity() ? BY_IDENTITY : 0;
    return switch (type.kind()) {
      case RECORD -> fields(type, value);
      case CONTAINER -> value instanceof Map<?, ?> map ? entries(map) : elements(type.parts(value));
      case ARRAY -> array(value);
      case OBJECT -> object(type, value);
      case OPAQUE -> opaque(type, value);
    };
  }

  /// Hashes an object of an ordinary class. A message's shared parts count each time, since
  /// `hashCode` visits them as often.
  private long object(ValueType type, Object value) {
    if (scope != Scope.DATA) { // hashCode comes first, since it may fill a lazily computed field
      return HashMixer.mix(value.hashCode(), visit(value) ? privateFields(type, value) : 0);
    }
    long hash = fields(type, value);
    return partsLeft > 0 ? HashMixer.mix(value.hashCode(), hash) : hash;
  }

  private long privateFields(ValueType type, Object value) {
    if (type.hidesContent() && scope == Scope.FIELDS) {
      throw Unreadable.hidden(value.getClass());
    }
    try {
      return fields(type, value);
    } catch (ConcurrentModificationException e) {
      throw e;
    } catch (RuntimeException e) {
      throw Unreadable.failed(value, e);
    }
  }

  private long opaque(ValueType type, Object value) {
    if (value instanceof ByteBuffer bytes && bytes.remaining() > partsLeft) {
      var first = bytes.slice(bytes.position(), (int) partsLeft);
      return HashMixer.mix(bytes.remaining(), first.hashCode());
    }
    return type.byIdentity() ? value.toString().hashCode() : value.hashCode();
  }

  private static boolean isLazy(ValueType type) {
    var container = type.container();
    return container != null && container.isLazy();
  }

  private static boolean isReference(ValueType type, Object value) {
    boolean isObject = type.kind() == ValueType.Kind.OBJECT || type.kind() == ValueType.Kind.OPAQUE;
    return isObject && type.byIdentity() && !(value instanceof CharSequence);
  }

  private long fields(ValueType type, Object value) {
    long hash = type.hashCode();
    for (Field field : type.fields()) {
      hash = HashMixer.mix(hash, hash(InstanceFields.read(field, value)));
    }
    if (scope == Scope.FIELDS_AND_CAPTURED_VARIABLES) {
      for (var field : value.getClass().getDeclaredFields()) {
        if (field.getName().startsWith("val$") && field.trySetAccessible()) {
          hash = HashMixer.mix(hash, hash(InstanceFields.read(field, value)));
        }
      }
    }
    return hash;
  }

  private long elements(Iterable<?> elements) {
    long hash = 1;
    for (var element : elements) {
      if (partsLeft <= 0) {
        break;
      }
      hash = HashMixer.mix(hash, hash(element));
    }
    return hash;
  }

  private long array(Object array) {
    long hash = 0;
    for (int i = 0; i < Array.getLength(array) && partsLeft > 0; i++) {
      hash = HashMixer.mix(hash, hash(Array.get(array, i)));
    }
    return hash;
  }

  private long entries(Map<?, ?> map) {
    long hash = 0;
    for (var entry : map.entrySet()) {
      if (partsLeft <= 0) {
        break;
      }
      hash = HashMixer.mix(HashMixer.mix(hash, hash(entry.getKey())), hash(entry.getValue()));
    }
    return hash;
  }

  /// Records an object, and returns whether its fields are to be read.
  private boolean visit(Object value) {
    if (visited == null) {
      visited = Collections.newSetFromMap(new IdentityHashMap<>());
    }
    return visited.size() < InstanceFields.MAX_OBJECTS && visited.add(value);
  }
}
