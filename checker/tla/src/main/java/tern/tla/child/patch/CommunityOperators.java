package tern.tla.child.patch;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;
import tern.tla.ClassFileText;
import tern.tla.wire.SpecLocation;
import tla2sany.semantic.AbortException;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.st.TreeNode;
import tlc2.overrides.ITLCOverrides;
import tlc2.overrides.TLAPlusOperator;
import tlc2.tool.EvalControl;
import tlc2.tool.TLCState;
import tlc2.util.Context;
import tlc2.value.impl.Applicable;
import tlc2.value.impl.FcnLambdaValue;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.OpLambdaValue;
import tlc2.value.impl.SetEnumValue;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.Value;
import util.Assert;

/// Four operators of the community modules, for a TLC that is too old for their own Java overrides.
/// The TLA+ definitions leave the order of the elements open, and TLC is slow on them. These
/// operators visit the elements in ascending order, as the community's overrides do.
public final class CommunityOperators {
  /// The class by which TLC finds overrides.
  private static final String INDEX = "tlc2/overrides/TLCOverrides";

  private static boolean installed;

  private CommunityOperators() {}

  /// The template of the class [#INDEX]. Under that name on the class path, it would hide the
  /// overrides of a user's jar.
  public static final class Index implements ITLCOverrides {
    @Override
    public Class<?>[] get() {
      return new Class<?>[] {CommunityOperators.class};
    }
  }

  /// Makes TLC load these operators, if the library has an override for one and TLC finds none.
  public static void installIfDropped(SpecLocation location) {
    if (installed || hasIndex(location)) {
      return;
    }
    var overrides = LibraryOverrides.of(location);
    if (Stream.of(CommunityOperators.class.getMethods())
        .flatMap(method -> Stream.ofNullable(method.getAnnotation(TLAPlusOperator.class)))
        .anyMatch(it -> overrides.has(it.module(), it.identifier()))) {
      defineIndex();
      installed = true;
    }
  }

  private static boolean hasIndex(SpecLocation location) {
    String file = INDEX + ".class";
    return ClassLoader.getSystemResource(file) != null
        || location.directories().stream().anyMatch(it -> Files.exists(Path.of(it, file)));
  }

  private static void defineIndex() {
    String template = Index.class.getName().replace('.', '/');
    try (var in = ClassLoader.getSystemResourceAsStream(template + ".class")) {
      var code = ClassFileText.of(Objects.requireNonNull(in).readAllBytes());
      MethodHandles.privateLookupIn(ITLCOverrides.class, MethodHandles.lookup())
          .defineClass(code.replacing(template, INDEX));
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    } catch (IllegalAccessException failure) {
      throw new IllegalStateException("TLC is on the class path, so it is open", failure);
    }
  }

  @TLAPlusOperator(module = "SequencesExt", identifier = "SetToSeq", warn = false)
  public static Value setToSeq(Value set) {
    return new TupleValue(ascending(set));
  }

  @TLAPlusOperator(module = "FiniteSetsExt", identifier = "FoldSet", warn = false)
  public static Value foldSet(Value operator, Value base, Value set) {
    Value result = base;
    for (Value element : ascending(set)) {
      result = apply(operator, element, result);
    }
    return result;
  }

  /// The modules define `FoldFunction` and `FoldSeq` by this operator.
  @TLAPlusOperator(module = "Functions", identifier = "FoldFunctionOnSet", warn = false)
  public static Value foldFunctionOnSet(Value operator, Value base, Value function, Value keys) {
    // The domain may be infinite, so the function is applied only to the keys.
    Applicable values = function instanceof FcnLambdaValue lazy ? lazy : asFunction(function);
    Value result = base;
    for (Value key : ascending(keys)) {
      result = apply(operator, values.apply(key, EvalControl.Clear), result);
    }
    return result;
  }

  /// Unlike the other folds, this one passes the result so far as the first argument.
  @TLAPlusOperator(module = "BagsExt", identifier = "FoldBag", warn = false)
  public static Value foldBag(Value operator, Value base, Value bag) {
    FcnRcdValue counts = asFunction(bag);
    Value result = base;
    for (Value element : ascending(counts.getDomain())) {
      int copies = counts.apply(element, EvalControl.Clear) instanceof IntValue it ? it.val : 0;
      require(copies > 0, "a bag", bag);
      for (int i = 0; i < copies; i++) {
        result = apply(operator, result, element);
      }
    }
    return result;
  }

  private static Value[] ascending(Value set) {
    Value elements = set.toSetEnum();
    require(elements != null, "a finite set", set);
    return ((SetEnumValue) elements.normalize()).elems.toArray();
  }

  private static FcnRcdValue asFunction(Value function) {
    Value mappings = function.toFcnRcd();
    require(mappings != null, "a function", function);
    return (FcnRcdValue) mappings;
  }

  private static Value apply(Value operator, Value first, Value second) {
    if (operator instanceof OpLambdaValue it && it.opDef.getBody() == null) {
      return applyBuiltIn(it, first, second);
    }
    return ((Applicable) operator).apply(new Value[] {first, second}, EvalControl.Clear);
  }

  /// Applies an operator such as `\cup`, which TLC can evaluate only in an expression.
  private static Value applyBuiltIn(OpLambdaValue operator, Value first, Value second) {
    FormalParamNode[] names = operator.opDef.getParams();
    TreeNode place = operator.opDef.getTreeNode();
    try {
      ExprOrOpArgNode[] operands = new ExprOrOpArgNode[names.length];
      for (int i = 0; i < names.length; i++) {
        operands[i] = new OpApplNode(names[i], new ExprOrOpArgNode[0], place, null);
      }
      var expression = new OpApplNode(operator.opDef.getName(), operands, place, null);
      Context values = Context.Empty.cons(names[0], first).cons(names[1], second);
      return (Value) operator.tool.eval(expression, values, TLCState.Empty);
    } catch (AbortException failure) {
      throw new IllegalStateException("a parameter takes no arguments", failure);
    }
  }

  private static void require(boolean holds, String expected, Value found) {
    if (!holds) {
      Assert.fail("expected " + expected + ", but found " + found);
    }
  }
}
