package tern.words.codec;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Value;
import tern.tla.trace.Form;

/// A codec that decodes equal objects as the same one.
final class InterningCodec implements Codec {
  private final Codec codec;
  private final Map<Object, Object> known = new HashMap<>();

  InterningCodec(Codec codec) {
    this.codec = codec;
  }

  /// What a codec is without it.
  static Codec unwrap(Codec codec) {
    return codec instanceof InterningCodec shared ? shared.codec : codec;
  }

  @Override
  public Value encode(@Nullable Object object) {
    return codec.encode(object);
  }

  @Override
  public @Nullable Object decode(Value value) {
    var object = codec.decode(value);
    return object == null ? null : known.computeIfAbsent(object, same -> same);
  }

  @Override
  public Form form() {
    return codec.form();
  }
}
