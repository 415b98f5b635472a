package tern.runtime.wire;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;

/// The codec of a Java record. Each component is written as its field number, its length and its
/// value.
final class BinaryRecordCodec implements WireCodec {
  private final Constructor<?> constructor;
  private final Method[] accessors;
  private final WireCodec[] fields;

  BinaryRecordCodec(Class<?> type) {
    var components = type.getRecordComponents();
    var types = new Class<?>[components.length];
    accessors = new Method[types.length];
    fields = new WireCodec[types.length];
    for (int i = 0; i < types.length; i++) {
      types[i] = components[i].getType();
      accessors[i] = components[i].getAccessor();
      accessors[i].setAccessible(true);
      fields[i] = WireCodecs.of(components[i].getGenericType());
    }
    try {
      constructor = type.getDeclaredConstructor(types);
      constructor.setAccessible(true);
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void write(Object value, Sink out) {
    try {
      for (int i = 0; i < fields.length; i++) {
        var component = accessors[i].invoke(value);
        if (component != null) {
          out.number(i + 1L);
          out.part(fields[i], component);
        }
      }
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public Object read(Source in) {
    var components = new Object[fields.length];
    while (in.hasMore()) {
      long index = in.number() - 1;
      var part = in.part();
      if (index >= 0 && index < fields.length) {
        components[(int) index] = fields[(int) index].read(part);
      }
    }
    for (int i = 0; i < fields.length; i++) {
      if (components[i] == null) {
        components[i] = fields[i].read(new Source(Bytes.EMPTY));
      }
    }
    try {
      return constructor.newInstance(components);
    } catch (ReflectiveOperationException e) {
      throw new WireException(
          "the bytes are not a valid " + constructor.getDeclaringClass().getSimpleName(), e);
    }
  }
}
