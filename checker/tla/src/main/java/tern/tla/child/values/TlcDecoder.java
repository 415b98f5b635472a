package tern.tla.child.values;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tern.checker.value.ByteReader;
import tern.checker.value.Tag;
import tern.tla.child.values.ModelValues.Place;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.ModelValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.SetEnumValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.Value;
import tlc2.value.impl.ValueVec;
import util.UniqueString;

/// Decodes values from the parent directly into normalised TLC values. [Tag] describes the format.
///
/// A function whose domain consists of strings becomes a record, a function on 1..n a tuple, and
/// any other an explicit function. TLC treats equal functions as equal in all three
/// representations. A string that names a model value becomes that value.
public final class TlcDecoder {
  /// The entry that reserves the index of a domain, whose keys may contain further domains.
  private static final Domain PLACEHOLDER = Domain.of(new Value[0]);

  private final ByteReader in;
  final List<Value> strings = new ArrayList<>();
  final List<Domain> domains = new ArrayList<>();
  final List<Value> composites = new ArrayList<>();

  public TlcDecoder(ByteReader in) {
    this.in = in;
  }

  /// Reads a state. A variable may have the name of a model value.
  public RecordValue readState() {
    Value state = read();
    if (state instanceof FcnRcdValue function) {
      var names = Stream.of(function.domain).map(TlcDecoder::nameOf).toArray(UniqueString[]::new);
      return new RecordValue(names, function.values, /* isNorm= */ false);
    }
    return (RecordValue) state.toRcd();
  }

  /// Returns the text of a string, or the name of a model value.
  static UniqueString nameOf(Value name) {
    return name instanceof ModelValue model ? model.val : ((StringValue) name).val;
  }

  public Value read() {
    return read(Place.OTHER);
  }

  private Value read(Place place) {
    int tag = in.readByte();
    return switch (tag) {
      case Tag.FALSE -> BoolValue.ValFalse;
      case Tag.TRUE -> BoolValue.ValTrue;
      case Tag.INT -> IntValue.gen(Math.toIntExact(in.readNumber()));
      case Tag.NEW_STRING -> {
        Value string = new StringValue(in.readString());
        strings.add(string);
        yield received(string, place);
      }
      case Tag.OLD_STRING -> received(strings.get(in.readCount()), place);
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
        Domain domain = Domain.of(readAll(size, Place.KEY));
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

  private static Value received(Value value, Place place) {
    return value instanceof StringValue string ? ModelValues.receive(string, place) : value;
  }

  private Value[] readAll(int size) {
    return readAll(size, Place.OTHER);
  }

  private Value[] readAll(int size, Place place) {
    Value[] values = new Value[size];
    for (int i = 0; i < size; i++) {
      values[i] = read(place);
    }
    return values;
  }

  private Value remember(Value value) {
    composites.add(value);
    return value;
  }
}
