package tern.tla.child;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import tern.checker.value.ByteReader;
import tern.checker.value.Tag;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.SetEnumValue;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.Value;
import tlc2.value.impl.ValueVec;

/// Decodes values from the parent directly into normalised TLC values. [Tag] describes the format.
///
/// A function whose domain consists of strings becomes a record, a function on 1..n a tuple, and
/// any other an explicit function. TLC treats equal functions as equal in all three
/// representations. A string that names a model value becomes that value.
final class TlcDecoder {
  /// The entry that reserves the index of a domain, whose keys may contain further domains.
  private static final Domain PLACEHOLDER = Domain.of(new Value[0]);

  private final ByteReader in;
  private final Function<String, Value> valueOfString;
  final List<Value> strings = new ArrayList<>();
  final List<Domain> domains = new ArrayList<>();
  final List<Value> composites = new ArrayList<>();

  TlcDecoder(ByteReader in) {
    this(in, ModelValues::receive);
  }

  TlcDecoder(ByteReader in, Function<String, Value> valueOfString) {
    this.in = in;
    this.valueOfString = valueOfString;
  }

  Value read() {
    int tag = in.readByte();
    return switch (tag) {
      case Tag.FALSE -> BoolValue.ValFalse;
      case Tag.TRUE -> BoolValue.ValTrue;
      case Tag.INT -> IntValue.gen(Math.toIntExact(in.readNumber()));
      case Tag.NEW_STRING -> {
        Value string = valueOfString.apply(in.readString());
        strings.add(string);
        yield string;
      }
      case Tag.OLD_STRING -> strings.get(in.readCount());
      case Tag.TUPLE -> {
        Value[] elements = readAll(in.readCount());
        yield elements.length == 0 ? TupleValue.EmptyTuple : remember(new TupleValue(elements));
      }
      case Tag.SET -> {
        Value[] elements = readAll(in.readCount());
        Value set = new SetEnumValue(new ValueVec(elements), /* isNorm= */ false).normalize();
        yield elements.length == 0 ? set : remember(set);
      }
      case Tag.NEW_DOMAIN -> {
        int size = in.readCount();
        int number = domains.size();
        domains.add(PLACEHOLDER);
        Domain domain = Domain.of(readAll(size));
        domains.set(number, domain);
        yield remember(domain.function(readAll(size)));
      }
      case Tag.OLD_DOMAIN -> {
        Domain domain = domains.get(in.readCount());
        yield remember(domain.function(readAll(domain.size())));
      }
      case Tag.OLD_VALUE -> composites.get(in.readCount());
      default -> throw new IllegalArgumentException("unknown value tag: " + tag);
    };
  }

  private Value[] readAll(int size) {
    Value[] values = new Value[size];
    for (int i = 0; i < size; i++) {
      values[i] = read();
    }
    return values;
  }

  private Value remember(Value value) {
    composites.add(value);
    return value;
  }
}
