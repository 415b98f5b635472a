package tern.words.codec;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Str;
import tern.checker.value.Value;

/// Encodes an enum constant as the string that its `toString` returns.
final class EnumCodec implements Codec {
  private final String type;
  private final Map<Value, Object> constants = new HashMap<>();

  EnumCodec(Class<?> type) {
    this.type = type.getSimpleName();
    for (var constant : type.getEnumConstants()) {
      constants.put(new Str(constant.toString()), constant);
    }
  }

  @Override
  public Value encode(@Nullable Object object) {
    return new Str(String.valueOf(object));
  }

  @Override
  public Object decode(Value value) {
    var constant = constants.get(value);
    if (constant == null) {
      throw new CodecException("not a valid " + type + ": " + value);
    }
    return constant;
  }
}
