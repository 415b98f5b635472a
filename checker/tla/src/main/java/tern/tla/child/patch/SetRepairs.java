package tern.tla.child.patch;

import java.util.Arrays;
import tla2sany.semantic.OpApplNode;
import tlc2.module.Sequences;
import tlc2.value.IBoolValue;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.Enumerable;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.IntervalValue;
import tlc2.value.impl.SetEnumValue;
import tlc2.value.impl.SetOfFcnsValue;
import tlc2.value.impl.SetOfRcdsValue;
import tlc2.value.impl.SetOfTuplesValue;
import tlc2.value.impl.UserValue;
import tlc2.value.impl.Value;
import tlc2.value.impl.ValueEnumeration;
import tlc2.value.impl.ValueVec;
import util.Assert;

/// The [repairs][TlcPatches] of TLC's sets and bags.
public final class SetRepairs {
  /// A longer interval stays lazy, and a loop that reaches its end fails.
  private static final int LONGEST_LIST = 1 << 16;

  private SetRepairs() {}

  /// Issue 1407: `[{} -> T]` is the same set for every `T`, and `[S -> {}]` for every other `S`.
  public static boolean equalSets(boolean areEqual, SetOfFcnsValue one, Object object) {
    if (areEqual || !(object instanceof SetOfFcnsValue other)) {
      return areEqual;
    }
    if (isEmpty(one.domain) || isEmpty(other.domain)) {
      return isEmpty(one.domain) && isEmpty(other.domain);
    }
    return isEmpty(one.range) && isEmpty(other.range);
  }

  /// TLC cannot test `Nat`, `Int`, `STRING` and `Seq(S)`, none of which is empty.
  private static boolean isEmpty(Value set) {
    return !(set instanceof UserValue) && set.isEmpty();
  }

  /// Issue 1407: `[{} -> T]`, `[S -> {}]` and `[S -> {t}]` are finite.
  public static boolean isFinite(boolean isFinite, SetOfFcnsValue set) {
    return isFinite || hasEmpty(set.domain) || (set.range.isFinite() && set.range.size() <= 1);
  }

  public static boolean isFinite(boolean isFinite, SetOfRcdsValue set) {
    return isFinite || hasEmpty(set.values);
  }

  public static boolean isFinite(boolean isFinite, SetOfTuplesValue set) {
    return isFinite || hasEmpty(set.sets);
  }

  public static boolean isFinite(boolean isFinite, Sequences set)
      throws ReflectiveOperationException {
    var range = Sequences.class.getDeclaredField("range");
    range.setAccessible(true);
    return isFinite || hasEmpty((Value) range.get(set));
  }

  private static boolean hasEmpty(Value... sets) {
    return Arrays.stream(sets).anyMatch(it -> it.isFinite() && isEmpty(it));
  }

  /// Enumerates `S` for `{<<a, b>> \in S : P}`, which has no tuples of another length.
  public static ValueEnumeration candidates(Enumerable set, OpApplNode filter) {
    if (!filter.isBdedQuantATuple()[0]) {
      return set.elements();
    }
    int length = filter.getBdedQuantSymbolLists()[0].length;
    var tuples = new ValueVec();
    for (Value element : set.elements().all()) {
      Value tuple = element.toTuple();
      if (tuple == null) {
        Assert.fail("TLC cannot decide whether %s is a tuple of %s.".formatted(element, length));
      } else if (tuple.size() == length) {
        tuples.addElement(tuple);
      }
    }
    return new SetEnumValue(tuples, true).elements();
  }

  /// Issue 1433: TLC's loops over an interval do not end at the largest integer.
  public static Value listedIfLast(Value result) {
    return result instanceof IntervalValue it
            && it.high == Integer.MAX_VALUE
            && it.low > Integer.MAX_VALUE - LONGEST_LIST
        ? it.toSetEnum()
        : result;
  }

  /// `BagIn` ignores the number of copies.
  public static IBoolValue isInDomain(IBoolValue hasCopies, Value element, Value bag) {
    return hasCopies.getVal() || ((FcnRcdValue) bag.toFcnRcd()).getDomain().member(element)
        ? BoolValue.ValTrue
        : BoolValue.ValFalse;
  }
}
