package tern.runtime.wire;

import java.util.HashMap;
import java.util.Map;

/// The codec of a sealed type or an enum. Each case's tag is derived from its name rather than its
/// position, because new cases are not always declared last.
final class CaseCodec implements WireCodec {
  private static final int FOUR_BYTES = (1 << 28) - 1;

  private final Class<?> type;
  private final Map<Long, Object> cases = new HashMap<>();

  CaseCodec(Class<?> type) {
    this.type = type;
    collect(type);
  }

  private void collect(Class<?> from) {
    if (from.isEnum()) {
      for (Object constant : from.getEnumConstants()) {
        add(((Enum<?>) constant).name(), constant);
      }
    } else if (from.isSealed()) {
      for (var permitted : from.getPermittedSubclasses()) {
        collect(permitted);
      }
    } else {
      add(from.getSimpleName(), from);
    }
  }

  private void add(String name, Object one) {
    var other = cases.put(number(name), one);
    if (other != null && !other.equals(one)) {
      throw new IllegalArgumentException(
          one + " and " + other + " have the same tag in the wire format: rename one of them");
    }
  }

  private static long number(String name) {
    return name.hashCode() & FOUR_BYTES;
  }

  @Override
  public void write(Object value, Sink out) {
    if (value instanceof Enum<?> constant) {
      out.number(number(constant.name()));
    } else {
      out.number(number(value.getClass().getSimpleName()));
      WireCodecs.of(value.getClass()).write(value, out);
    }
  }

  @Override
  public Object read(Source in) {
    var found = cases.get(in.number());
    if (found == null) {
      throw new WireException("unknown case of " + type.getSimpleName());
    }
    return found instanceof Class<?> kind ? WireCodecs.of(kind).read(in) : found;
  }
}
