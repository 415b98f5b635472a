package tern.spark;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InvalidObjectException;
import java.io.NotSerializableException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.io.Serializable;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.InvalidProtocolException;
import tern.engine.system.Encoding;

/// Encodes the values of a user's class by Java serialisation. Records and optionals need not be
/// `Serializable`.
///
/// @param loader the loader of the user's classes
record SerialEncoding(ClassLoader loader) implements Encoding<Object, Object, Object> {
  /// The serialised form of a record or an optional.
  private record Parts(Class<?> type, List<@Nullable Object> values) implements Serializable {
    static Parts of(Object record) throws ReflectiveOperationException {
      var values = new ArrayList<@Nullable Object>();
      for (var component : record.getClass().getRecordComponents()) {
        var field = record.getClass().getDeclaredField(component.getName());
        field.setAccessible(true);
        values.add(field.get(record));
      }
      return new Parts(record.getClass(), values);
    }

    private Object readResolve() throws InvalidObjectException {
      if (type == Optional.class) {
        return values.isEmpty() ? Optional.empty() : Optional.ofNullable(values.getFirst());
      }
      var types = Stream.of(type.getRecordComponents()).map(RecordComponent::getType);
      try {
        var constructor = type.getDeclaredConstructor(types.toArray(Class<?>[]::new));
        constructor.setAccessible(true);
        return constructor.newInstance(values.toArray());
      } catch (ReflectiveOperationException e) {
        throw new InvalidObjectException("cannot build a " + type.getName(), e);
      }
    }
  }

  private static final class Output extends ObjectOutputStream {
    Output(ByteArrayOutputStream bytes) throws IOException {
      super(bytes);
      enableReplaceObject(true);
    }

    @Override
    protected Object replaceObject(Object value) throws IOException {
      try {
        return switch (value) {
          case Serializable _ -> value;
          case Optional<?> it -> new Parts(Optional.class, new ArrayList<>(it.stream().toList()));
          case Record _ -> Parts.of(value);
          default -> value;
        };
      } catch (ReflectiveOperationException e) {
        throw new IOException(e);
      }
    }
  }

  @Override
  public byte[] ofNode(Object value) {
    var bytes = new ByteArrayOutputStream();
    try (var out = new Output(bytes)) {
      out.writeObject(value);
    } catch (IOException e) {
      throw refusal(e instanceof NotSerializableException ? "it holds a " + e.getMessage() : e);
    }
    return bytes.toByteArray();
  }

  @Override
  public Object node(byte[] bytes) {
    try (var in =
        new ObjectInputStream(new ByteArrayInputStream(bytes)) {
          @Override
          protected Class<?> resolveClass(ObjectStreamClass type) throws ClassNotFoundException {
            return Class.forName(type.getName(), false, loader);
          }
        }) {
      return in.readObject();
    } catch (IOException | ClassNotFoundException e) {
      throw refusal(e);
    }
  }

  private static InvalidProtocolException refusal(Object reason) {
    return new InvalidProtocolException(
        "a state cannot be sent to another process: " + reason,
        "build states from records, enums, strings, numbers, collections and Serializable classes");
  }

  @Override
  public byte[] ofMessage(Object message) {
    return ofNode(message);
  }

  @Override
  public Object message(byte[] bytes) {
    return node(bytes);
  }

  @Override
  public byte[] ofEvent(Object event) {
    return ofNode(event);
  }

  @Override
  public Object event(byte[] bytes) {
    return node(bytes);
  }
}
