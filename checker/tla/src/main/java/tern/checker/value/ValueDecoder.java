package tern.checker.value;

import java.util.ArrayList;
import java.util.List;

/// Reads the values that a [ValueEncoder] wrote. Malformed input causes an
/// [IllegalArgumentException].
public final class ValueDecoder {
  private static final FunctionDomain EMPTY = FunctionDomain.of(new Value[0]);

  private final ByteReader in;
  private final List<Str> strings;
  private final List<FunctionDomain> domains;
  private final List<Value> composites;

  /// The index of each domain in the request that is being answered.
  private final BackReferences<FunctionDomain> requested;

  public ValueDecoder(ByteReader in) {
    this(in, List.of(), new BackReferences<>(), List.of());
  }

  ValueDecoder(
      ByteReader in,
      List<Str> strings,
      BackReferences<FunctionDomain> requested,
      List<Value> composites) {
    this.in = in;
    this.strings = new ArrayList<>(strings);
    this.domains = new ArrayList<>(requested.parts());
    this.requested = requested;
    this.composites = new ArrayList<>(composites);
  }

  /// Decodes a single value, as returned by [ValueEncoder#encode].
  public static Value decode(byte[] bytes) {
    ByteReader in = new ByteReader(bytes);
    Value value = new ValueDecoder(in).read();
    if (!in.atEnd()) {
      throw new IllegalArgumentException("unexpected bytes after the value");
    }
    return value;
  }

  /// Reads the next value, which may refer back to values that this decoder has read.
  public Value read() {
    int tag = in.readByte();
    return switch (tag) {
      case Tag.FALSE -> Bool.FALSE;
      case Tag.TRUE -> Bool.TRUE;
      case Tag.INT -> Int.of(Math.toIntExact(in.readNumber()));
      case Tag.NEW_STRING -> {
        Str string = new Str(in.readString());
        strings.add(string);
        yield string;
      }
      case Tag.OLD_STRING -> known(strings);
      case Tag.TUPLE -> {
        Value[] elements = readAll(in.readCount());
        yield remember(Tuple.ofOwned(elements), elements.length);
      }
      case Tag.SET -> {
        Value[] elements = readAll(in.readCount());
        yield remember(SetOf.ofOwned(elements), elements.length);
      }
      case Tag.NEW_DOMAIN -> {
        int size = in.readCount();
        int number = domains.size();
        domains.add(EMPTY); // reserves the number, since the keys may contain further domains
        FunctionDomain domain = shared(FunctionDomain.of(readAll(size)));
        domains.set(number, domain);
        yield remember(Fn.ofOwned(domain, readAll(size)), size);
      }
      case Tag.OLD_DOMAIN -> {
        FunctionDomain domain = known(domains);
        yield remember(Fn.ofOwned(domain, readAll(domain.size())), domain.size());
      }
      case Tag.OLD_VALUE -> known(composites);
      default -> throw new IllegalArgumentException("unknown value tag: " + tag);
    };
  }

  /// Returns an equal domain from the request if there is one, because functions that share their
  /// domain are smaller, and are compared faster.
  private FunctionDomain shared(FunctionDomain domain) {
    int known = requested.numberOf(domain, domain.hashCode());
    return known == BackReferences.NONE ? domain : domains.get(known);
  }

  private Value[] readAll(int size) {
    Value[] values = new Value[size];
    for (int i = 0; i < size; i++) {
      values[i] = read();
    }
    return values;
  }

  private <T> T known(List<T> list) {
    int number = in.readCount();
    if (number >= list.size()) {
      throw new IllegalArgumentException(
          "back-reference " + number + " is out of range for a table of size " + list.size());
    }
    return list.get(number);
  }

  private Value remember(Value value, int size) {
    if (size > 0) {
      composites.add(value);
    }
    return value;
  }
}
