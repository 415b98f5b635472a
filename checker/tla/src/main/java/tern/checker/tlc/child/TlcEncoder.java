package tern.checker.tlc.child;

import static tern.checker.tlc.child.IdentityNumbers.ABSENT;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tern.checker.tlc.child.ModelValues.Kind;
import tern.checker.tlc.child.ModelValues.Place;
import tern.checker.value.ByteWriter;
import tern.checker.value.Tag;
import tlc2.tool.TLCState;
import tlc2.value.IValue;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.IntervalValue;
import tlc2.value.impl.ModelValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.SetEnumValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.Value;
import tlc2.value.impl.ValueVec;
import util.UniqueString;

/// Encodes TLC's values for the parent JVM. [Tag] describes the format. Set elements are written in
/// TLC's order, and the parent sorts them. A model value is written as a string; see [ModelValues].
///
/// A value that the parent already has is written as a back-reference. This applies to objects that
/// were decoded from the request being answered, or written earlier in the same message; they are
/// compared by identity.
final class TlcEncoder {
  private static final int MAX_CACHED_DOMAINS = 10_000;

  private final IdentityNumbers strings = new IdentityNumbers();
  private final IdentityNumbers composites = new IdentityNumbers();
  private final Map<List<Object>, Keys> domains = new HashMap<>();
  private ByteWriter out = new ByteWriter();
  private int stringCount;
  private int domainCount;
  private int compositeCount;

  /// The number of the current message.
  private int message;

  /// The index of the domain of the variables in this message, or `ABSENT` before the first state.
  private int stateDomain = ABSENT;

  /// Cached data for encoding the domain of a TLA+ function. `order` is the order in which the
  /// parent JVM expects the keys. `message` identifies the last message that contained the domain,
  /// and `number` is the index by which that message refers back to it.
  private static final class Keys {
    final boolean sequence;
    final int[] order;
    int message;
    int number;

    Keys(boolean sequence, int[] order) {
      this.sequence = sequence;
      this.order = order;
    }
  }

  /// Begins a new message in `to`. The message contains no back-references to values in earlier
  /// messages.
  void begin(ByteWriter to) {
    out = to;
    message++;
    strings.clear();
    composites.clear();
    stringCount = 0;
    domainCount = 0;
    compositeCount = 0;
    stateDomain = ABSENT;
    if (domains.size() > MAX_CACHED_DOMAINS) {
      domains.clear();
    }
  }

  /// Begins a reply to the parent JVM in `to`. The reply may contain back-references to the values
  /// in the parent's request.
  ///
  /// @param request the decoder that has read that request
  void beginReply(ByteWriter to, TlcDecoder request) {
    begin(to);
    for (Value name : request.strings) {
      strings.put(
          name instanceof ModelValue model ? model.val : ((StringValue) name).val, stringCount++);
    }
    domainCount = request.domains.size();
    for (Value composite : request.composites) {
      if (composites.get(composite) == ABSENT) {
        composites.put(composite, compositeCount);
      }
      compositeCount++;
    }
  }

  void write(IValue value) {
    write(value, Place.OTHER);
  }

  private void write(IValue value, Place place) {
    switch (value) {
      case BoolValue bool -> out.writeByte(bool.getVal() ? Tag.TRUE : Tag.FALSE);
      case IntValue number -> writeInt(number.val);
      case StringValue string -> writeName(string.val, Kind.STRING, place);
      case ModelValue model -> writeName(model.val, Kind.MODEL_VALUE, place);
      case IntervalValue interval -> writeInterval(interval);
      case Value composite -> writeComposite(composite);
      default -> throw unknown(value);
    }
  }

  /// Writes a state as a record with one field for each of `variables`. The variables must be
  /// sorted by name, as the parent JVM sorts the keys of a record.
  void writeState(TLCState state, UniqueString[] variables) {
    if (stateDomain != ABSENT) {
      out.writeByte(Tag.OLD_DOMAIN);
      out.writeCount(stateDomain);
    } else {
      stateDomain = domainCount++;
      out.writeByte(Tag.NEW_DOMAIN);
      out.writeCount(variables.length);
      for (UniqueString variable : variables) {
        writeString(variable);
      }
    }
    for (UniqueString variable : variables) {
      write(state.lookup(variable));
    }
    compositeCount++;
  }

  private void writeComposite(Value value) {
    int known = composites.get(value);
    if (known != ABSENT) {
      out.writeByte(Tag.OLD_VALUE);
      out.writeCount(known);
      return;
    }
    switch (value) {
      case RecordValue record -> writeFunction(value, keysOfRecord(record), null, record.values);
      case TupleValue tuple -> writeTuple(value, tuple.elems);
      case SetEnumValue set -> writeSet(value, set);
      case FcnRcdValue function -> {
        function.normalize();
        Value[] domain = function.getDomainAsValues();
        writeFunction(value, keysOfFunction(domain), domain, function.values);
      }
      default -> {
        if (value.toFcnRcd() instanceof FcnRcdValue function) {
          write(function);
        } else if (value.toSetEnum() instanceof SetEnumValue set) {
          write(set);
        } else {
          throw unknown(value);
        }
      }
    }
  }

  private void writeInt(int number) {
    out.writeByte(Tag.INT);
    out.writeNumber(number);
  }

  private void writeName(UniqueString name, Kind kind, Place place) {
    ModelValues.send(name, kind, place);
    writeString(name);
  }

  private void writeString(UniqueString string) {
    int known = strings.get(string);
    if (known != ABSENT) {
      out.writeByte(Tag.OLD_STRING);
      out.writeCount(known);
    } else {
      strings.put(string, stringCount++);
      out.writeByte(Tag.NEW_STRING);
      out.writeString(string.toString());
    }
  }

  private void writeInterval(IntervalValue interval) {
    int size = Math.max(0, interval.high - interval.low + 1);
    out.writeByte(Tag.SET);
    out.writeCount(size);
    for (int i = 0; i < size; i++) {
      writeInt(interval.low + i);
    }
    compositeCount += size > 0 ? 1 : 0;
  }

  private void writeSet(Value value, SetEnumValue set) {
    ValueVec elements = set.elems;
    int size = elements.size();
    out.writeByte(Tag.SET);
    out.writeCount(size);
    for (int i = 0; i < size; i++) {
      write(elements.elementAt(i));
    }
    remember(value, size);
  }

  private void writeTuple(Value value, Value[] elements) {
    out.writeByte(Tag.TUPLE);
    out.writeCount(elements.length);
    for (Value element : elements) {
      write(element);
    }
    remember(value, elements.length);
  }

  /// Writes the TLA+ function `value`. A function whose domain is 1..n is written as a tuple.
  ///
  /// @param domain the function's keys, or null if `value` is a record, whose field names are then
  ///   used
  private void writeFunction(Value value, Keys keys, Value @Nullable [] domain, Value[] values) {
    if (keys.sequence) {
      out.writeByte(Tag.TUPLE);
      out.writeCount(values.length);
    } else if (keys.message == message) {
      out.writeByte(Tag.OLD_DOMAIN);
      out.writeCount(keys.number);
    } else {
      keys.message = message;
      keys.number = domainCount++;
      out.writeByte(Tag.NEW_DOMAIN);
      out.writeCount(values.length);
      for (int index : keys.order) {
        if (domain != null) {
          write(domain[index], Place.KEY);
        } else if (value instanceof RecordValue record) {
          writeName(record.names[index], Kind.STRING, Place.KEY);
        }
      }
    }
    for (int index : keys.order) {
      write(values[index]);
    }
    remember(value, values.length);
  }

  /// Gives a composite value its index for back-references. An empty value has none.
  private void remember(Value value, int size) {
    if (size > 0) {
      composites.put(value, compositeCount++);
    }
  }

  private Keys keysOfRecord(RecordValue record) {
    return cachedKeys(List.of((Object[]) record.names));
  }

  private Keys keysOfFunction(Value[] domain) {
    Object[] keys = new Object[domain.length];
    for (int i = 0; i < keys.length; i++) {
      keys[i] =
          switch (domain[i]) {
            case StringValue string -> string.val;
            case ModelValue model -> model.val.toString(); // unequal to the key of a string
            case IntValue number -> number.val;
            default -> TlcValues.toValue(domain[i]);
          };
    }
    return cachedKeys(List.of(keys));
  }

  private Keys cachedKeys(List<Object> keys) {
    Keys known = domains.get(keys);
    if (known == null) {
      tern.checker.value.Value[] values =
          keys.stream().map(TlcValues::keyOf).toArray(tern.checker.value.Value[]::new);
      Integer[] order = new Integer[values.length];
      Arrays.setAll(order, i -> i);
      Arrays.sort(order, (i, j) -> values[i].compareTo(values[j]));
      boolean sequence = true;
      for (int i = 0; i < order.length; i++) {
        sequence &= values[order[i]].equals(tern.checker.value.Value.of(i + 1));
      }
      known = new Keys(sequence, Arrays.stream(order).mapToInt(i -> i).toArray());
      domains.put(keys, known);
    }
    return known;
  }

  private static IllegalArgumentException unknown(IValue value) {
    return new IllegalArgumentException(
        "unsupported value in a state: " + value + " (" + value.getClass().getSimpleName() + ")");
  }
}
