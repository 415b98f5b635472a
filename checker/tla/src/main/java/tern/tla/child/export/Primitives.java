package tern.tla.child.export;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tern.tla.child.patch.CommunityOperators;
import tern.tla.formula.Primitive;
import tlc2.value.impl.MethodValue;
import tlc2.value.impl.UserValue;

/// Recognises the operators that TLC implements in Java, and that the evaluator has too.
final class Primitives {
  /// The signature of a method whose meaning is known. Any other is a user's override.
  private static final Pattern KNOWN_METHOD =
      Pattern.compile(
          " (?:tlc2\\.module\\.(?:Naturals|Integers|FiniteSets|Sequences|Strings|TLC)|"
              + Pattern.quote(CommunityOperators.class.getName())
              + ")\\.(\\w+)\\(");

  private Primitives() {}

  /// Returns the operator of TLA+ itself that has this name in SANY's tree.
  static @Nullable Primitive ofBuiltIn(String name) {
    return switch (name) {
      case "$ConjList", "\\land" -> Primitive.AND;
      case "$DisjList", "\\lor" -> Primitive.OR;
      case "\\lnot" -> Primitive.NOT;
      case "=>" -> Primitive.IMPLIES;
      case "\\equiv" -> Primitive.EQUIVALENT;
      case "=" -> Primitive.EQUAL;
      case "/=" -> Primitive.UNEQUAL;
      case "'" -> Primitive.PRIME;
      case "UNCHANGED" -> Primitive.UNCHANGED;
      case "ENABLED" -> Primitive.ENABLED;
      case "$SquareAct" -> Primitive.STEP_OR_STUTTER;
      case "$AngleAct" -> Primitive.CHANGING_STEP;
      case "$SetEnumerate" -> Primitive.SET;
      case "\\in" -> Primitive.IN;
      case "\\notin" -> Primitive.NOT_IN;
      case "\\subseteq" -> Primitive.SUBSET_OF;
      case "\\union" -> Primitive.CUP;
      case "\\intersect" -> Primitive.CAP;
      case "\\" -> Primitive.SET_MINUS;
      case "SUBSET" -> Primitive.POWER_SET;
      case "UNION" -> Primitive.UNION;
      case "$CartesianProd" -> Primitive.PRODUCT;
      case "$SetOfFcns" -> Primitive.FUNCTION_SET;
      case "BOOLEAN" -> Primitive.BOOLEAN;
      case "STRING" -> Primitive.STRING;
      case "$Tuple" -> Primitive.TUPLE;
      case "$FcnApply", "$RcdSelect" -> Primitive.APPLY;
      case "DOMAIN" -> Primitive.DOMAIN;
      default -> null;
    };
  }

  /// Returns the operator of a module that TLC has replaced by this value.
  static @Nullable Primitive ofOverride(Object value) {
    if (value instanceof UserValue set) {
      return set.userObj.getClass().getPackageName().equals("tlc2.module")
          ? ofMethod(set.toString())
          : null;
    }
    var method = KNOWN_METHOD.matcher(value instanceof MethodValue ? value.toString() : "");
    return method.find() ? ofMethod(method.group(1)) : null;
  }

  private static @Nullable Primitive ofMethod(String name) {
    return switch (name) {
      case "STRING" -> Primitive.STRING;
      case "Nat" -> Primitive.NAT;
      case "Int" -> Primitive.INT;
      case "Plus" -> Primitive.PLUS;
      case "Minus" -> Primitive.MINUS;
      case "Times" -> Primitive.TIMES;
      case "Divide" -> Primitive.DIV;
      case "Mod" -> Primitive.MOD;
      case "Expt" -> Primitive.POWER;
      case "Neg" -> Primitive.NEGATE;
      case "LT" -> Primitive.LESS;
      case "LE" -> Primitive.AT_MOST;
      case "GT" -> Primitive.GREATER;
      case "GEQ" -> Primitive.AT_LEAST;
      case "DotDot" -> Primitive.INTERVAL;
      case "Cardinality" -> Primitive.CARDINALITY;
      case "IsFiniteSet" -> Primitive.IS_FINITE_SET;
      case "Seq" -> Primitive.SEQ;
      case "Len" -> Primitive.LEN;
      case "Head" -> Primitive.HEAD;
      case "Tail" -> Primitive.TAIL;
      case "Append" -> Primitive.APPEND;
      case "Concat" -> Primitive.CONCAT;
      case "SubSeq" -> Primitive.SUB_SEQ;
      case "SelectSeq" -> Primitive.SELECT_SEQ;
      case "MakeFcn" -> Primitive.MAPS_TO;
      case "CombineFcn" -> Primitive.MERGE;
      case "Permutations" -> Primitive.PERMUTATIONS;
      case "SortSeq" -> Primitive.SORT_SEQ;
      case "ToString" -> Primitive.TO_STRING;
      case "Assert" -> Primitive.ASSERT;
      case "Print" -> Primitive.PRINT;
      case "PrintT" -> Primitive.PRINT_T;
      case "TLCEval" -> Primitive.TLC_EVAL;
      case "setToSeq" -> Primitive.SET_TO_SEQ;
      case "foldSet" -> Primitive.FOLD_SET;
      case "foldFunctionOnSet" -> Primitive.FOLD_FUNCTION_ON_SET;
      case "foldBag" -> Primitive.FOLD_BAG;
      default -> null;
    };
  }
}
