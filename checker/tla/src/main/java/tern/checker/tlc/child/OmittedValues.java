package tern.checker.tlc.child;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.checker.tlc.wire.Placeholder;
import tlc2.value.IValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.UserObj;
import tlc2.value.impl.UserValue;
import tlc2.value.impl.Value;

/// The omitted parts of the state in one request, each sent as a [Placeholder].
///
/// TLC may copy an omitted value. Any other use calls one of the methods here, if only to convert
/// the value or to describe it in an error. The use is recorded, so it does not matter how TLC
/// wraps or catches the exception.
final class OmittedValues {
  /// The placeholder of the first omitted value that TLC has used.
  private @Nullable String used;

  /// Returns TLC's value for a string from the parent.
  Value receive(String text) {
    return Placeholder.isPlaceholder(text)
        ? new OmittedValue(new Use(text))
        : ModelValues.receive(text);
  }

  /// Returns the result of an evaluation, or the placeholder of an omitted value that it needs.
  IValue evaluate(Supplier<IValue> evaluation) {
    try {
      IValue result = evaluation.get();
      if (result instanceof OmittedValue omitted) {
        omitted.use.record();
      }
      return used == null ? result : new StringValue(used);
    } catch (FaultException failure) {
      if (used == null) {
        throw failure;
      }
      return new StringValue(used);
    }
  }

  /// An omitted value, which fails if TLC converts it or names its type.
  private static final class OmittedValue extends UserValue {
    private static final long serialVersionUID = 1;

    private final transient Use use;

    OmittedValue(Use use) {
      super(use);
      this.use = use;
    }

    @Override
    public String getKindString() {
      throw use.fail();
    }

    @Override
    public Value toFcnRcd() {
      throw use.fail();
    }

    @Override
    public Value toRcd() {
      throw use.fail();
    }

    @Override
    public Value toTuple() {
      throw use.fail();
    }

    @Override
    public Value toSetEnum() {
      throw use.fail();
    }
  }

  /// The object to which TLC delegates every other use of an omitted value.
  private final class Use extends UserObj {
    private static final long serialVersionUID = 1;

    private final String placeholder;

    Use(String placeholder) {
      this.placeholder = placeholder;
    }

    void record() {
      if (used == null) {
        used = placeholder;
      }
    }

    RuntimeException fail() {
      record();
      return new IllegalStateException("an omitted value was used");
    }

    @Override
    public int compareTo(Value other) {
      throw fail();
    }

    @Override
    public boolean member(Value element) {
      throw fail();
    }

    @Override
    public boolean isFinite() {
      throw fail();
    }

    @Override
    public StringBuffer toString(StringBuffer to, int offset, boolean swallow) {
      throw fail();
    }
  }
}
