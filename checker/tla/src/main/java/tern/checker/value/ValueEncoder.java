package tern.checker.value;

import tern.engine.Internal;

/// Writes values in a compact binary format, in which a repeated value is a back-reference. [Tag]
/// describes the format.
public final class ValueEncoder {
  private final ByteWriter out;
  private final BackReferences<Str> strings = new BackReferences<>();
  private final BackReferences<FunctionDomain> domains = new BackReferences<>();
  private final BackReferences<Value> composites = new BackReferences<>();

  public ValueEncoder(ByteWriter out) {
    this.out = out;
  }

  /// Returns the self-contained encoding of a single value.
  public static byte[] encode(Value value) {
    return new ValueEncoder(new ByteWriter()).encodeAlone(value);
  }

  /// Like [#encode], but reuses this encoder's tables. It discards all that has been written.
  @Internal
  public byte[] encodeAlone(Value value) {
    out.cut(0);
    strings.clear();
    domains.clear();
    composites.clear();
    write(value);
    return out.toByteArray();
  }

  /// Returns a decoder for the reply to the request that this encoder has written. The reply may
  /// contain back-references to the values in that request.
  public ValueDecoder answer(ByteReader in) {
    return new ValueDecoder(in, strings.parts(), domains, composites.parts());
  }

  /// Writes a value, referring back to any parts that this encoder has already written.
  public void write(Value value) {
    switch (value) {
      case Bool bool -> out.writeByte(bool.truth() ? Tag.TRUE : Tag.FALSE);
      case Int number -> {
        out.writeByte(Tag.INT);
        out.writeNumber(number.number());
      }
      case Str string -> writeString(string);
      case SetOf set -> writeElements(set, set.hashCode(), Tag.SET, set.array());
      case Tuple tuple -> writeElements(tuple, tuple.hashCode(), Tag.TUPLE, tuple.array());
      case Fn function -> writeFunction(function);
    }
  }

  private void writeString(Str string) {
    if (!writeReference(Tag.OLD_STRING, strings.numberOf(string, string.hashCode()))) {
      strings.add(string, string.hashCode());
      out.writeByte(Tag.NEW_STRING);
      out.writeString(string.text());
    }
  }

  private void writeFunction(Fn function) {
    if (writeReference(Tag.OLD_VALUE, composites.numberOf(function, function.hashCode()))) {
      return;
    }
    FunctionDomain domain = function.domain();
    if (!writeReference(Tag.OLD_DOMAIN, domains.numberOf(domain, domain.hashCode()))) {
      domains.add(domain, domain.hashCode());
      out.writeByte(Tag.NEW_DOMAIN);
      out.writeCount(domain.size());
      for (int i = 0; i < domain.size(); i++) {
        write(domain.key(i));
      }
    }
    writeParts(function, function.hashCode(), function.array());
  }

  /// Writes a set or a tuple. An empty one has no number, and so is never a back-reference.
  private void writeElements(Value value, int hash, int tag, Value[] elements) {
    if (elements.length == 0 || !writeReference(Tag.OLD_VALUE, composites.numberOf(value, hash))) {
      out.writeByte(tag);
      out.writeCount(elements.length);
      writeParts(value, hash, elements);
    }
  }

  private void writeParts(Value value, int hash, Value[] parts) {
    for (Value part : parts) {
      write(part);
    }
    if (parts.length > 0) {
      composites.add(value, hash);
    }
  }

  /// Writes a back-reference, unless the number is `NONE`. Returns whether it has.
  private boolean writeReference(int tag, int number) {
    if (number == BackReferences.NONE) {
      return false;
    }
    out.writeByte(tag);
    out.writeCount(number);
    return true;
  }
}
