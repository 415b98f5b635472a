package tern.tla.child.values;

import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.tla.child.tree.FaultException;
import tern.tla.child.tree.SpecTree;
import tern.tla.wire.Placeholder;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpArgNode;
import tla2sany.semantic.OpDefNode;
import tlc2.tool.ITool;
import tlc2.value.IValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.UserObj;
import tlc2.value.impl.UserValue;
import tlc2.value.impl.Value;

/// The omitted parts of the state in one request, each sent as a [Placeholder].
///
/// TLC may copy an omitted value. Any other use calls one of the methods here, if only to convert
/// the value or to describe it in an error. The use is recorded, so it does not matter how TLC
/// wraps or catches the exception. A Java override may instead test the value's class, as `IsABag`
/// does. An operator that uses such an override therefore needs every omitted value.
public final class OmittedValues {
  /// The modules whose overrides only copy an omitted value, or else fail on it.
  private static final Set<String> SAFE_MODULES =
      Set.of("Naturals", "Integers", "Sequences", "FiniteSets");

  /// The overrides of the module `TLC` that do so.
  private static final Set<String> SAFE_IN_TLC = Set.of(":>", "@@", "ToString", "TLCEval");

  private final boolean needsAll;

  /// The placeholder of the first omitted value that TLC has used.
  private @Nullable String used;

  /// Begins a request.
  ///
  /// @param needsAll whether every omitted value counts as used
  public OmittedValues(boolean needsAll) {
    this.needsAll = needsAll;
  }

  /// Returns the Java overrides by which an operator may read an omitted value unnoticed.
  public static List<String> unsafeOverrides(ITool tool, OpDefNode operator) {
    var tree = new SpecTree(tool, List.of(operator.getBody()));
    return tree.nodes()
        .flatMap(node ->
            switch (node) {
              case OpApplNode call -> Stream.of(call.getOperator());
              case OpArgNode argument -> Stream.of(argument.getOp());
              default -> Stream.empty();
            })
        .filter(it -> tree.isNative(it) && !(it instanceof OpDefNode used && isSafe(used)))
        .map(it -> it.getName().toString())
        .distinct()
        .sorted()
        .toList();
  }

  private static boolean isSafe(OpDefNode override) {
    OpDefNode source = override.getSource();
    String module = source.getLocation().source();
    return SAFE_MODULES.contains(module)
        || (module.equals("TLC") && SAFE_IN_TLC.contains(source.getName().toString()));
  }

  /// Returns TLC's value for a string from the parent.
  public Value receive(String text) {
    if (!Placeholder.isPlaceholder(text)) {
      return new StringValue(text);
    }
    var use = new Use(text);
    if (needsAll) {
      use.record();
    }
    return new OmittedValue(use);
  }

  /// Returns the result of an evaluation, or the placeholder of an omitted value that it needs.
  public IValue evaluate(Supplier<IValue> evaluation) {
    if (used != null) {
      return new StringValue(used);
    }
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
