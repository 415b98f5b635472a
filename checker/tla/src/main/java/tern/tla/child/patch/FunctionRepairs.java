package tern.tla.child.patch;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import org.jspecify.annotations.Nullable;
import tlc2.value.IValue;
import tlc2.value.impl.Enumerable;
import tlc2.value.impl.FcnLambdaValue;
import tlc2.value.impl.FcnParams;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.SetEnumValue;
import tlc2.value.impl.SetOfTuplesValue;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.Value;
import tlc2.value.impl.ValueEnumeration;
import tlc2.value.impl.ValueExcept;
import tlc2.value.impl.ValueVec;
import util.Assert;

/// The [repairs][TlcPatches] of TLC's functions.
public final class FunctionRepairs {
  private FunctionRepairs() {}

  /// Issue 1145: a lazy function that becomes a sequence keeps its updates.
  public static @Nullable Value withUpdates(@Nullable Value sequence, FcnLambdaValue function) {
    if (function.excepts != null && sequence instanceof TupleValue tuple) {
      Arrays.setAll(tuple.elems, i -> function.select(IntValue.gen(i + 1)));
    }
    return sequence;
  }

  /// Issue 1302: applying an update uses it up, although other functions may share it.
  public static Value updateByCopies(FcnRcdValue function, ValueExcept[] updates) {
    Value result = function;
    for (ValueExcept update : updates) {
      result = result.takeExcept(new ValueExcept(update, update.idx));
    }
    return result;
  }

  /// Issue 726: sorting the copy of a function must not sort the keys of the original.
  public static IValue withOwnDomain(IValue copy) {
    return copy instanceof FcnRcdValue it && it.domain != null
        ? new FcnRcdValue(it.domain.clone(), it.values, it.isNormalized())
        : copy;
  }

  /// `TLCEval` leaves a sequence a sequence, since `EXCEPT` is wrong on its other form.
  public static Value asSequence(Value value) {
    return value instanceof FcnRcdValue it && it.intv != null && it.intv.low == 1
        ? new TupleValue(it.values)
        : value;
  }

  /// Enumerates the domain of a function, in which each `<<a, b>> \in S` ranges over its own set.
  public static ValueEnumeration arguments(FcnParams parameters) {
    if (!hasTuple(parameters)) {
      return parameters.elements();
    }
    var sets = new ArrayList<Value>();
    for (int i = 0; i < parameters.domains.length; i++) {
      int names = parameters.formals[i].length;
      if (parameters.isTuples[i]) {
        sets.add(asTuples(parameters.domains[i], names));
      } else {
        sets.addAll(Collections.nCopies(names, parameters.domains[i]));
      }
    }
    return sets.size() == 1
        ? ((Enumerable) sets.getFirst()).elements()
        : new SetOfTuplesValue(sets.toArray(new Value[0])).elements();
  }

  private static boolean hasTuple(FcnParams parameters) {
    for (boolean isTuple : parameters.isTuples) {
      if (isTuple) {
        return true;
      }
    }
    return false;
  }

  /// Fails on an element of another length, at which the function's value is unspecified.
  private static Value asTuples(Value set, int length) {
    var tuples = new ValueVec();
    for (Value element : ((Enumerable) set).elements().all()) {
      Value tuple = element.toTuple();
      if (tuple == null || tuple.size() != length) {
        Assert.fail(
            "The argument of a function is a tuple of %s names, but its domain contains %s."
                .formatted(length, element));
      }
      tuples.addElement(tuple);
    }
    return new SetEnumValue(tuples, false);
  }
}
