package tern.tla.eval.code;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import tern.tla.eval.value.Atom;
import tern.tla.eval.value.Order;
import tern.tla.eval.value.SetVal;
import tern.tla.eval.value.Undefined;
import tern.tla.eval.value.Val;

/// Turns an action into a search for its successors, as TLC reads it. The conjuncts run from left
/// to right. `x' = e` and `x' \in S` assign `x` unless it has a value already, and are tests
/// otherwise. A disjunction and `\E` try each of their alternatives.
///
/// An initial predicate is an action in which every variable is primed.
public final class Steps {
  private final Caches caches;
  private final Guards guards;

  /// The number of [Name] steps so far.
  private int names;

  public Steps(Caches caches) {
    this.caches = caches;
    this.guards = new Guards(caches);
  }

  /// Returns the search that adds each successor of an action to [Frame#found].
  public Step search(Expr action) {
    return link(action, new Collect());
  }

  /// Returns a condition without which the [#search] of an action finds nothing and cannot fail:
  /// its first guard, with each directly following one that needs no further input.
  public Expr precondition(Expr action) {
    List<Expr> leading = new ArrayList<>();
    var _ = addLeadingGuards(action, code -> code, leading);
    return Logic.and(leading);
  }

  /// Returns whether the formula consists only of such guards.
  ///
  /// @param binds binds the shared names that the formula sees
  private boolean addLeadingGuards(Expr formula, UnaryOperator<Expr> binds, List<Expr> leading) {
    Expr bare = formula.bare();
    if (bare instanceof Logic.And and) {
      return Arrays.stream(and.parts).allMatch(it -> addLeadingGuards(it, binds, leading));
    } else if (!formula.inputs().hasPrime()) {
      Inputs first = (leading.isEmpty() ? formula : leading.getFirst()).inputs();
      return first.and(formula.inputs()).isSameAs(first)
          && leading.add(binds.apply(guards.exhaustive(formula)));
    }
    return switch (bare) {
      case Shared.Let it ->
          addLeadingGuards(it.body, code -> binds.apply(it.shared.bindIn(code)), leading);
      case NamedAction it -> addLeadingGuards(it.body, binds, leading);
      default -> false;
    };
  }

  /// Returns `ENABLED action`.
  ///
  /// @param primed all primed variables, which `ENABLED` binds
  public Expr enabled(Expr action, List<Path.Variable> primed) {
    return new Enabled(action, action.inputs().outside(primed), link(action, new Succeed()));
  }

  /// Returns the step that satisfies a formula, and goes on with `then`.
  private Step link(Expr formula, Step then) {
    Expr bare = formula.bare();
    if (bare instanceof Logic.And and) {
      Step step = then;
      for (int i = and.parts.length - 1; i >= 0; i--) {
        step = link(and.parts[i], step);
      }
      return step;
    } else if (!formula.inputs().hasPrime()) {
      return guard(formula, then);
    }
    return switch (bare) {
      case Logic.Or it -> alternatives(it.parts, then);
      case Logic.If it ->
          new Branch(caches.around(it.condition), link(it.then, then), link(it.otherwise, then));
      case Loops.Quantifier it when it.isExists -> exists(it, then);
      case Loops.Quantifier it -> new ForAll(it, then);
      case Logic.Equal it when it.left instanceof Path.Variable x && x.isPrimed() ->
          it.right instanceof Path.Variable y && !y.isPrimed() && y.index == x.index
              ? new Unchanged(1L << x.index, then)
              : new Assign(x.index, listed(it.right), it, then);
      case Logic.In it when it.element instanceof Path.Variable x && x.isPrimed() ->
          new Pick(x.index, listed(it.set), it, then);
      case Shared.Let it -> new Bind(it.shared, link(it.body, then));
      case NamedAction it -> {
        names++;
        yield new Name(it, link(it.body, then));
      }
      case Subroutine.Call it when it.inlined != null -> link(it.inlined.get(), then);
      default -> guard(formula, then);
    };
  }

  private Expr listed(Expr value) {
    return caches.around(Library.listed(value));
  }

  private Step guard(Expr formula, Step then) {
    if (Constant.is(true, formula)) {
      return then;
    }
    Expr test = caches.around(formula);
    return new Guard(test, guards.exhaustive(test), then);
  }

  private Step alternatives(Expr[] formulas, Step then) {
    int before = names;
    Step[] steps = new Step[formulas.length];
    for (int i = 0; i < steps.length; i++) {
      steps[i] = link(formulas[i], then);
    }
    return new Alternatives(steps, /* hasNames= */ names > before);
  }

  private Step exists(Loops.Quantifier quantifier, Step then) {
    int before = names;
    Step body = link(quantifier.body, then);
    return new Exists(
        quantifier.name, caches.around(quantifier.set), body, /* hasNames= */ names > before);
  }

  /// Assigns a variable for the duration of `then`.
  private static boolean runWith(int variable, int number, Step then, Env env) {
    Frame frame = env.frame;
    long before = frame.assigned;
    frame.assigned = before | 1L << variable;
    frame.next[variable] = number;
    boolean isFound = then.run(env);
    frame.next[variable] = frame.now[variable];
    frame.assigned = before;
    return isFound;
  }

  private static final class Collect extends Step {
    @Override
    public boolean run(Env env) {
      Frame frame = env.frame;
      if (frame.assigned != frame.allVariables) {
        throw new Undefined("a variable that a step does not assign");
      }
      frame.tick();
      int event = frame.naming == null ? 0 : frame.naming.event.number(frame.namingScope);
      if (frame.chooser != null) {
        frame.chooser.offer(event, frame.next);
      } else {
        frame.found.add(event, frame.next);
      }
      if (frame.routes != null) {
        frame.routes.endInStep();
      }
      return true;
    }
  }

  private static final class Succeed extends Step {
    @Override
    public boolean run(Env env) {
      return true;
    }
  }

  /// Any number of consecutive conditions.
  private static final class Guard extends Step {
    private final Expr[] tests;
    private final Expr[] exhaustive;
    private final Step then;

    Guard(Expr test, Expr exhaustive, Step then) {
      this.tests = prepend(test, then instanceof Guard more ? more.tests : new Expr[0]);
      this.exhaustive =
          prepend(exhaustive, then instanceof Guard more ? more.exhaustive : new Expr[0]);
      this.then = then instanceof Guard more ? more.then : then;
    }

    private static Expr[] prepend(Expr first, Expr[] rest) {
      return Stream.concat(Stream.of(first), Arrays.stream(rest)).toArray(Expr[]::new);
    }

    @Override
    public boolean run(Env env) {
      for (Expr test : env.frame.needsOnlyTruth() ? tests : exhaustive) {
        if (!test.test(env)) {
          return false;
        }
      }
      return then.run(env);
    }
  }

  private static final class Alternatives extends Step {
    private final Step[] steps;

    /// Whether the alternatives may give different names to the same successor.
    private final boolean hasNames;

    Alternatives(Step[] steps, boolean hasNames) {
      this.hasNames = hasNames;
      this.steps = steps;
    }

    @Override
    public boolean run(Env env) {
      Chooser chooser = env.frame.steering();
      if (chooser != null) {
        chooser.tryEach(steps.length, i -> steps[i].run(env));
        return true;
      }
      boolean isFound = false;
      for (int i = 0;
          i < steps.length && !(isFound && !hasNames && env.frame.needsOneRoute());
          i++) {
        isFound |= env.frame.take(i, steps[i], env);
      }
      return isFound;
    }
  }

  private static final class Branch extends Step {
    private final Expr condition;
    private final Step then;
    private final Step otherwise;

    Branch(Expr condition, Step then, Step otherwise) {
      this.condition = condition;
      this.then = then;
      this.otherwise = otherwise;
    }

    @Override
    public boolean run(Env env) {
      return condition.test(env) ? env.frame.take(0, then, env) : env.frame.take(1, otherwise, env);
    }
  }

  private static final class Exists extends Step {
    private final Path.Local name;
    private final Expr set;
    private final Step then;
    private final boolean hasNames;

    Exists(Path.Local name, Expr set, Step then, boolean hasNames) {
      this.hasNames = hasNames;
      this.name = name;
      this.set = set;
      this.then = then;
    }

    @Override
    public boolean run(Env env) {
      SetVal elements = set.eval(env).set();
      Chooser chooser = env.frame.steering();
      if (chooser != null) {
        chooser.tryElements(elements, it -> runFor(it, env));
        return true;
      }
      boolean isFound = false;
      for (int i = 0;
          i < elements.size() && !(isFound && !hasNames && env.frame.needsOneRoute());
          i++) {
        isFound |= runFor(elements.get(i), env);
      }
      return isFound;
    }

    private boolean runFor(Val element, Env env) {
      Frame frame = env.frame;
      frame.tick();
      return frame.routes == null
          ? then.run(env.with(name, element))
          : frame.routes.take(frame.pool.number(element), then, env.with(name, element));
    }
  }

  /// A conjunction over a set. Its body goes on with the next element, so the set and the position
  /// in it are local names.
  private final class ForAll extends Step {
    private final Path.Local elements = Path.Local.bound();
    private final Path.Local position = Path.Local.bound();
    private final Loops.Quantifier quantifier;
    private final Step body;
    private final Step then;

    ForAll(Loops.Quantifier quantifier, Step then) {
      this.quantifier = quantifier;
      this.then = then;
      this.body =
          link(
              quantifier.body,
              new Step() {
                @Override
                public boolean run(Env env) {
                  return runFrom(position.eval(env).integer() + 1, env);
                }
              });
    }

    @Override
    public boolean run(Env env) {
      return runFrom(0, env.with(elements, quantifier.set.eval(env).set()));
    }

    private boolean runFrom(int index, Env env) {
      SetVal all = elements.eval(env).set();
      return index == all.size()
          ? then.run(env)
          : body.run(env.with(position, Atom.of(index)).with(quantifier.name, all.get(index)));
    }
  }

  private static final class Assign extends Step {
    private final int variable;
    private final Expr value;
    private final Expr test;
    private final Step then;

    Assign(int variable, Expr value, Expr test, Step then) {
      this.variable = variable;
      this.value = value;
      this.test = test;
      this.then = then;
    }

    @Override
    public boolean run(Env env) {
      return env.frame.isAssigned(variable)
          ? test.test(env) && then.run(env)
          : runWith(variable, value.number(env), then, env);
    }
  }

  private static final class Pick extends Step {
    private final int variable;
    private final Expr set;
    private final Expr test;
    private final Step then;

    Pick(int variable, Expr set, Expr test, Step then) {
      this.variable = variable;
      this.set = set;
      this.test = test;
      this.then = then;
    }

    @Override
    public boolean run(Env env) {
      Frame frame = env.frame;
      if (frame.isAssigned(variable)) {
        return test.test(env) && then.run(env);
      }
      SetVal elements = set.eval(env).set();
      Chooser chooser = frame.steering();
      if (chooser != null) {
        chooser.tryEach(elements.size(), i -> runFor(elements.get(i), env));
        return true;
      }
      boolean isFound = false;
      for (int i = 0; i < elements.size() && !(isFound && frame.isInEnabled); i++) {
        isFound |= runFor(elements.get(i), env);
      }
      return isFound;
    }

    private boolean runFor(Val element, Env env) {
      env.frame.tick();
      return runWith(variable, env.frame.pool.number(element), then, env);
    }
  }

  /// Any number of consecutive conjuncts `x' = x`.
  private static final class Unchanged extends Step {
    private final long variables;
    private final Step then;

    Unchanged(long variables, Step then) {
      this.variables = then instanceof Unchanged more ? variables | more.variables : variables;
      this.then = then instanceof Unchanged more ? more.then : then;
    }

    @Override
    public boolean run(Env env) {
      Frame frame = env.frame;
      long before = frame.assigned;
      for (long both = before & variables; both != 0; both &= both - 1) {
        int variable = Long.numberOfTrailingZeros(both);
        if (frame.next[variable] != frame.now[variable]) {
          if (frame.needsOnlyTruth()) { // the comparison fails if the types differ
            return Order.equal(
                frame.pool.get(frame.next[variable]), frame.pool.get(frame.now[variable]));
          }
          throw new Undefined("an UNCHANGED variable that has changed"); // TLC may warn
        }
      }
      frame.assigned = before | variables;
      boolean isFound = then.run(env);
      frame.assigned = before;
      return isFound;
    }
  }

  private static final class Bind extends Step {
    private final Shared shared;
    private final Step then;

    Bind(Shared shared, Step then) {
      this.shared = shared;
      this.then = then;
    }

    @Override
    public boolean run(Env env) {
      return then.run(shared.bind(env));
    }
  }

  private static final class Name extends Step {
    private final NamedAction action;
    private final Step then;

    Name(NamedAction action, Step then) {
      this.action = action;
      this.then = then;
    }

    @Override
    public boolean run(Env env) {
      Frame frame = env.frame;
      NamedAction outer = frame.naming;
      if (outer != null && !outer.isGroup) {
        return then.run(env);
      }
      Chooser chooser = frame.steering();
      if (chooser != null && !action.isGroup && !chooser.wants(action.name)) {
        return false;
      }
      Env outerScope = frame.namingScope;
      frame.naming = action;
      frame.namingScope = env;
      boolean isFound = then.run(env);
      frame.naming = outer;
      frame.namingScope = outerScope;
      return isFound;
    }
  }

  private static final class Enabled extends Expr.Test {
    private final Step search;

    Enabled(Expr action, Inputs inputs, Step search) {
      super(LOOP + action.cost(), inputs);
      this.search = search;
    }

    @Override
    public boolean test(Env env) {
      Frame frame = env.frame;
      int[] next = frame.next;
      long assigned = frame.assigned;
      boolean wasInEnabled = frame.isInEnabled;
      frame.next = frame.now.clone();
      frame.assigned = 0;
      frame.isInEnabled = true;
      try {
        return search.run(env);
      } finally {
        frame.next = next;
        frame.assigned = assigned;
        frame.isInEnabled = wasInEnabled;
      }
    }
  }
}
