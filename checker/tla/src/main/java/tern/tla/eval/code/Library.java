package tern.tla.eval.code;

import static tern.tla.eval.code.Expr.ALLOCATION;
import static tern.tla.eval.code.Expr.LOOP;

import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import tern.tla.eval.value.Atom;
import tern.tla.eval.value.FunVal;
import tern.tla.eval.value.Pool;
import tern.tla.eval.value.Sequences;
import tern.tla.eval.value.SetVal;
import tern.tla.eval.value.Sets;
import tern.tla.eval.value.Undefined;
import tern.tla.eval.value.Val;
import tern.tla.formula.Primitive;

/// The code of each [Primitive] that needs only its translated operands.
public final class Library {
  private final Pool pool;
  private final Caches caches;

  public Library(Pool pool, Caches caches) {
    this.pool = pool;
    this.caches = caches;
  }

  /// Returns the application of an operator. An operand that is an operator must be a [Lambda].
  public Expr call(Primitive operator, List<Expr> operands) {
    Expr[] x = Expr.array(operands);
    return switch (operator) {
      case AND -> Logic.and(operands);
      case OR -> Logic.or(operands);
      case NOT -> Logic.not(x[0]);
      case IMPLIES -> Logic.choice(x[0], Logic.and(List.of(x[1])), Constant.TRUE);
      case EQUIVALENT -> binary(1, x, (a, b) -> Atom.of(a.truth() == b.truth()));
      case EQUAL -> new Logic.Equal(x[0], x[1]);
      case UNEQUAL -> Logic.not(caches.around(new Logic.Equal(x[0], x[1])));
      case ATTEMPT -> Logic.attempt(x[0]);
      case PRIME, UNCHANGED, ENABLED, STEP_OR_STUTTER, CHANGING_STEP ->
          new Failure("an operator of actions as an argument");

      case SET -> strict(ALLOCATION, x, SetVal::of);
      case IN -> new Logic.In(x[0], x[1]);
      case NOT_IN -> Logic.not(caches.around(new Logic.In(x[0], x[1])));
      case SUBSET_OF -> new Logic.SubsetOf(x[0], x[1]);
      case CUP -> binary(2 * ALLOCATION, x, Sets::cup);
      case CAP -> binary(2 * ALLOCATION, x, Sets::cap);
      case SET_MINUS -> binary(2 * ALLOCATION, x, Sets::difference);
      case POWER_SET -> unary(ALLOCATION, x[0], Sets::subsets);
      case UNION -> unary(LOOP, x[0], Sets::unionOf);
      case PRODUCT -> strict(ALLOCATION, x, sets -> Sets.functions(SetVal.oneTo(x.length), sets));
      case FUNCTION_SET -> binary(ALLOCATION, x, Sets::functions);
      case RECORD_SET -> recordSet(fieldNames(x), x);
      case BOOLEAN -> caches.constant(SetVal.of(Atom.FALSE, Atom.TRUE));
      case STRING -> new Constant(Sets.STRING);

      case TUPLE -> Functions.tuple(operands);
      case RECORD -> new Functions.Listed(fieldNames(x), fields(fieldNames(x), x));
      case APPLY -> Functions.apply(x[0], x[1]);
      case DOMAIN -> unary(1, x[0], Val::domain);

      case NAT -> new Constant(Sets.NAT);
      case INT -> new Constant(Sets.INT);
      case PLUS, MINUS, TIMES, DIV, MOD, POWER -> new Integers.Arithmetic(operator, x[0], x[1]);
      case LESS, AT_MOST, GREATER, AT_LEAST -> new Integers.Comparison(operator, x[0], x[1]);
      case NEGATE -> unary(1, x[0], a -> Atom.of(Math.negateExact(a.integer())));
      case INTERVAL -> binary(2, x, (a, b) -> Sets.interval(a.integer(), b.integer()));

      case CARDINALITY -> unary(1, x[0], set -> Atom.of(set.set().size()));
      case IS_FINITE_SET -> unary(1, x[0], set -> Atom.of(set.set().size() >= 0));

      case SEQ -> unary(ALLOCATION, x[0], Sets::sequences);
      case LEN -> unary(1, x[0], it -> Atom.of(Sequences.length(it)));
      case HEAD -> unary(1, x[0], Sequences::head);
      case TAIL -> unary(ALLOCATION, x[0], it -> Sequences.tail(it, pool));
      case APPEND -> binary(ALLOCATION, x, Sequences::append);
      case CONCAT -> binary(ALLOCATION, x, (a, b) -> Sequences.concat(a, b, pool));
      case SUB_SEQ ->
          strict(ALLOCATION, x, v -> Sequences.subSeq(v[0], v[1].integer(), v[2].integer(), pool));
      case SELECT_SEQ -> HigherOrder.selectSeq(x[0], (Lambda) x[1]);

      case MAPS_TO -> binary(ALLOCATION, x, FunVal::single);
      case MERGE -> binary(LOOP, x, (f, g) -> f.function().merge(g.function()));
      case PERMUTATIONS -> unary(LOOP, x[0], Sets::permutations);
      case SORT_SEQ -> HigherOrder.sortSeq(x[0], (Lambda) x[1]);
      case TO_STRING -> unary(ALLOCATION, x[0], it -> Sequences.toString(it, pool));
      case ASSERT -> binary(1, x, (condition, _) -> require(condition));
      // TLC's output is discarded too, but to print a value may fail.
      case PRINT -> binary(1, new Expr[] {listed(x[0]), x[1]}, (_, result) -> result);
      case PRINT_T -> unary(1, listed(x[0]), _ -> Atom.TRUE);
      case TLC_EVAL -> listed(x[0]);

      case SET_TO_SEQ -> unary(ALLOCATION, x[0], set -> Sequences.ofSet(set, pool));
      case FOLD_SET -> HigherOrder.foldSet((Lambda) x[0], x[1], x[2]);
      case FOLD_FUNCTION_ON_SET -> HigherOrder.foldFunctionOnSet((Lambda) x[0], x[1], x[2], x[3]);
      case FOLD_BAG -> HigherOrder.foldBag((Lambda) x[0], x[1], x[2]);
    };
  }

  /// Returns an expression with the same value in its concrete form, which a memo can hold.
  public static Expr listed(Expr value) {
    boolean isConcrete =
        value instanceof Path path
            ? path.isAlwaysReady()
            : value instanceof Constant it
                ? it.value.isConcrete()
                : Functions.isAlwaysConcrete(value.bare())
                    || value.bare() instanceof Integers.Arithmetic;
    return isConcrete ? value : unary(0, value, Val::concrete);
  }

  /// Returns the same set, after a test that a pattern such as `<<x, y>>` matches each element.
  public static Expr tuples(Expr set, int length) {
    return unary(
        LOOP,
        set,
        value -> {
          SetVal elements = value.set();
          for (int i = 0; i < elements.size(); i++) {
            if (!(elements.get(i) instanceof FunVal it && it.isSequence() && it.size() == length)) {
              throw new Undefined("an element that a tuple of names does not match");
            }
          }
          return elements;
        });
  }

  /// Returns `UNION {a, b, c}`, without listing or sorting these sets.
  public static Expr unionOf(List<Expr> sets) {
    return strict(LOOP, Expr.array(sets), Sets::unionOf);
  }

  private static Val require(Val condition) {
    if (!condition.truth()) {
      throw new Undefined("an Assert that fails");
    }
    return condition;
  }

  private SetVal fieldNames(Expr[] namesAndFields) {
    Val[] names = new Val[namesAndFields.length / 2];
    for (int i = 0; i < names.length; i++) {
      names[i] = ((Constant) namesAndFields[2 * i]).value;
    }
    return pool.share(SetVal.of(names)).set();
  }

  /// Returns the fields of a record in the order of their names.
  private static Expr[] fields(SetVal names, Expr[] namesAndFields) {
    Expr[] fields = new Expr[names.size()];
    for (int i = 0; i < namesAndFields.length; i += 2) {
      fields[names.indexOf(((Constant) namesAndFields[i]).value)] = namesAndFields[i + 1];
    }
    return fields;
  }

  private static Expr recordSet(SetVal names, Expr[] namesAndFields) {
    return strict(ALLOCATION, fields(names, namesAndFields), sets -> Sets.functions(names, sets));
  }

  static Expr unary(int cost, Expr operand, UnaryOperator<Val> operator) {
    return new Expr(cost, operand) {
      private final Expr only = parts[0];

      @Override
      public Val eval(Env env) {
        return operator.apply(only.eval(env));
      }
    };
  }

  private static Expr binary(int cost, Expr[] operands, BinaryOperator<Val> operator) {
    return new Expr(cost, operands) {
      private final Expr left = parts[0];
      private final Expr right = parts[1];

      @Override
      public Val eval(Env env) {
        return operator.apply(left.eval(env), right.eval(env));
      }
    };
  }

  private interface Strict {
    Val apply(Val[] operands);
  }

  private static Expr strict(int cost, Expr[] operands, Strict operator) {
    return new Expr(cost, operands) {
      @Override
      public Val eval(Env env) {
        return operator.apply(evalParts(env));
      }
    };
  }
}
