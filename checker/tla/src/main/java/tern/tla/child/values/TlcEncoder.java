package tern.tla.child.values;

import static tern.tla.child.values.IdentityNumbers.ABSENT;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tern.checker.value.ByteWriter;
import tern.checker.value.Tag;
import tern.tla.child.values.ModelValues.Kind;
import tern.tla.child.values.ModelValues.Place;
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
/// were decoded from the request being answered, or written in a state of the same message; they
/// are compared by identity.
public final class TlcEncoder {
  private static final int MAX_CACHED_DOMAINS = 10_000;

  private final IdentityNumbers strings = new IdentityNumbers();
  private final IdentityNumbers composites = new IdentityNumbers();
  private final Map<List<Object>, Keys> domains = new HashMap<>();

  /// The buffer of the current message, as given to [#begin] or [#beginReply].
  private ByteWriter out = new ByteWriter();

  // The numbers of strings, domains and non-empty composite values in this message. The parent
  // counts them too, so each count is the back-reference of the next such value.
  private int stringCount;
  private int domainCount;
  private int compositeCount;

  /// The number of the current message.
  private int message;

  /// The index of the domain of the variables in this message, or `ABSENT` before the first state.
  private int stateDomain = ABSENT;

  /// Records the names in the value that is being written; null if they need not be kept apart.
  private @Nullable ModelValues names;

  /// The cached data for encoding the domain of a TLA+ function.
  private static final class Keys {
    /// Whether the domain is 1..n, so that the function is written as a tuple.
    final boolean isSequence;

    /// The indexes of TLC's keys, in the order in which the parent JVM expects the keys.
    final int[] order;

    /// The number of the last message that contained the domain.
    int lastMessage;

    /// The index by which that message refers back to the domain.
    int backReference;

    Keys(boolean isSequence, int[] order) {
      this.isSequence = isSequence;
      this.order = order;
    }
  }

  /// Begins a new message in `to`. The message contains no back-references to values in earlier
  /// messages.
  public void begin(ByteWriter to) {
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
  public void beginReply(ByteWriter to, TlcDecoder request) {
    begin(to);
    for (Value name : request.strings) {
      strings.put(TlcDecoder.nameOf(name), stringCount++);
    }
    domainCount = request.domains.size();
    for (Value composite : request.composites) {
      if (composites.get(composite) == ABSENT) {
        composites.put(composite, compositeCount);
      }
      compositeCount++;
    }
  }

  /// Writes a value that is not a state. The parent never sends it back, so its names must differ
  /// only from each other.
  public void write(IValue value) {
    write(value, new ModelValues());
  }

  /// Writes a value that a step has chosen. Its model values may have the names of its strings.
  public void writeChoice(IValue value) {
    write(value, /* names= */ null);
  }

  public void write(IValue value, @Nullable ModelValues names) {
    this.names = names;
    writePart(value);
  }

  private void writePart(IValue value) {
    writePart(value, Place.OTHER);
  }

  private void writePart(IValue value, Place place) {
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
  public void writeState(TLCState state, UniqueString[] variables) {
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
      write(state.lookup(variable), ModelValues.IN_STATES);
    }
    compositeCount++; // the parent counts the record, although nothing refers back to it
  }

  private void writeComposite(Value value) {
    int known = composites.get(value);
    if (known != ABSENT) {
      out.writeByte(Tag.OLD_VALUE);
      out.writeCount(known);
      return;
    }
    switch (value) {
      case RecordValue record -> writeRecord(record);
      case TupleValue tuple -> writeTuple(tuple);
      case SetEnumValue set -> writeSet(set);
      case FcnRcdValue function -> writeFunction(function);
      default -> {
        if (value.toFcnRcd() instanceof FcnRcdValue function) {
          writePart(function);
        } else if (value.toSetEnum() instanceof SetEnumValue set) {
          writePart(set);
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
    if (names != null) {
      names.send(name, kind, place);
    }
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
    if (size > 0) {
      compositeCount++; // the parent counts the set, although nothing refers back to it
    }
  }

  private void writeSet(SetEnumValue set) {
    ValueVec elements = set.elems;
    int size = elements.size();
    out.writeByte(Tag.SET);
    out.writeCount(size);
    for (int i = 0; i < size; i++) {
      writePart(elements.elementAt(i));
    }
    remember(set, size);
  }

  private void writeTuple(TupleValue tuple) {
    Value[] elements = tuple.elems;
    out.writeByte(Tag.TUPLE);
    out.writeCount(elements.length);
    for (Value element : elements) {
      writePart(element);
    }
    remember(tuple, elements.length);
  }

  private void writeRecord(RecordValue record) {
    Keys keys = keysOfRecord(record);
    if (isKnown(keys)) {
      writeKnownDomain(keys);
    } else {
      beginNewDomain(keys);
      for (int index : keys.order) {
        writeName(record.names[index], Kind.STRING, Place.KEY);
      }
    }
    writeValues(record, keys, record.values);
  }

  private void writeFunction(FcnRcdValue function) {
    function.normalize();
    Value[] domain = function.getDomainAsValues();
    Keys keys = keysOfFunction(domain);
    if (isKnown(keys)) {
      writeKnownDomain(keys);
    } else {
      beginNewDomain(keys);
      for (int index : keys.order) {
        writePart(domain[index], Place.KEY);
      }
    }
    writeValues(function, keys, function.values);
  }

  /// Whether the parent can do without the keys: they are 1..n, or occur earlier in this message.
  private boolean isKnown(Keys keys) {
    return keys.isSequence || keys.lastMessage == message;
  }

  private void writeKnownDomain(Keys keys) {
    if (keys.isSequence) {
      out.writeByte(Tag.TUPLE);
      out.writeCount(keys.order.length);
    } else {
      out.writeByte(Tag.OLD_DOMAIN);
      out.writeCount(keys.backReference);
    }
  }

  /// Writes the head of a domain whose keys follow.
  private void beginNewDomain(Keys keys) {
    if (isInState()) {
      keys.lastMessage = message;
    }
    keys.backReference = domainCount++;
    out.writeByte(Tag.NEW_DOMAIN);
    out.writeCount(keys.order.length);
  }

  /// Writes the values of a function whose domain has been written.
  private void writeValues(Value function, Keys keys, Value[] values) {
    for (int index : keys.order) {
      writePart(values[index]);
    }
    remember(function, values.length);
  }

  /// Gives a composite value its index for back-references. An empty value has none.
  private void remember(Value value, int size) {
    if (size > 0) {
      if (isInState()) {
        composites.put(value, compositeCount);
      }
      compositeCount++;
    }
  }

  /// Whether a state is being written. A back-reference from a state to any other value would leave
  /// the names in that value unrecorded.
  private boolean isInState() {
    return ModelValues.IN_STATES.equals(names);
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
            default -> TlcValues.toValue(domain[i], names);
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
      boolean isSequence = true;
      for (int i = 0; i < order.length; i++) {
        isSequence &= values[order[i]].equals(tern.checker.value.Value.of(i + 1));
      }
      known = new Keys(isSequence, Arrays.stream(order).mapToInt(i -> i).toArray());
      domains.put(keys, known);
    }
    return known;
  }

  private static IllegalArgumentException unknown(IValue value) {
    return new IllegalArgumentException(
        "unsupported value in a state: " + value + " (" + value.getClass().getSimpleName() + ")");
  }
}
