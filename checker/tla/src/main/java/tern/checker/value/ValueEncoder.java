package tern.checker.value;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Writes values in a compact binary format, in which a repeated value is a back-reference. [Tag]
/// describes the format.
public final class ValueEncoder {
  /// The initial room for each kind of part. Most encoders write one state, and need not grow their
  /// tables then.
  private static final int PARTS = 190;

  private final ByteWriter out;
  private final Map<Str, Integer> strings = HashMap.newHashMap(PARTS);
  private final Map<FunctionDomain, Integer> domains = HashMap.newHashMap(PARTS);
  private final Map<Value, Integer> composites = HashMap.newHashMap(PARTS);
  private final List<Str> stringList = new ArrayList<>();
  private final List<FunctionDomain> domainList = new ArrayList<>();
  private final List<Value> compositeList = new ArrayList<>();

  public ValueEncoder(ByteWriter out) {
    this.out = out;
  }

  /// Returns the self-contained encoding of a single value.
  public static byte[] encode(Value value) {
    ByteWriter out = new ByteWriter();
    new ValueEncoder(out).write(value);
    return out.toByteArray();
  }

  /// Returns a decoder for the reply to the request that this encoder has written. The reply may
  /// contain back-references to the values in that request.
  public ValueDecoder answer(ByteReader in) {
    return new ValueDecoder(in, stringList, domainList, domains, compositeList);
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
      case SetOf set -> {
        if (beginComposite(set, Tag.SET, set.size())) {
          for (int i = 0; i < set.size(); i++) {
            write(set.element(i));
          }
          endComposite(set, set.size());
        }
      }
      case Tuple tuple -> {
        if (beginComposite(tuple, Tag.TUPLE, tuple.size())) {
          for (int i = 0; i < tuple.size(); i++) {
            write(tuple.element(i));
          }
          endComposite(tuple, tuple.size());
        }
      }
      case Fn function -> writeFunction(function);
    }
  }

  private void writeString(Str string) {
    Integer known = strings.putIfAbsent(string, stringList.size());
    if (known != null) {
      out.writeByte(Tag.OLD_STRING);
      out.writeCount(known);
    } else {
      stringList.add(string);
      out.writeByte(Tag.NEW_STRING);
      out.writeString(string.text());
    }
  }

  private void writeFunction(Fn function) {
    if (writeKnown(function)) {
      return;
    }
    FunctionDomain domain = function.domain();
    Integer known = domains.putIfAbsent(domain, domainList.size());
    if (known != null) {
      out.writeByte(Tag.OLD_DOMAIN);
      out.writeCount(known);
    } else {
      domainList.add(domain);
      out.writeByte(Tag.NEW_DOMAIN);
      out.writeCount(domain.size());
      for (int i = 0; i < domain.size(); i++) {
        write(domain.key(i));
      }
    }
    for (int i = 0; i < function.size(); i++) {
      write(function.value(i));
    }
    endComposite(function, function.size());
  }

  /// Begins to write a set or tuple. If the value has been written before, writes a back-reference
  /// and returns false. Otherwise writes its tag and size and returns true; the caller must then
  /// write the elements.
  private boolean beginComposite(Value value, int tag, int size) {
    if (size > 0 && writeKnown(value)) {
      return false;
    }
    out.writeByte(tag);
    out.writeCount(size);
    return true;
  }

  private boolean writeKnown(Value value) {
    Integer known = composites.get(value);
    if (known == null) {
      return false;
    }
    out.writeByte(Tag.OLD_VALUE);
    out.writeCount(known);
    return true;
  }

  private void endComposite(Value value, int size) {
    if (size > 0) {
      composites.put(value, compositeList.size());
      compositeList.add(value);
    }
  }
}
