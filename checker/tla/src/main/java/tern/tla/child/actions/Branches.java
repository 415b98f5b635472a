package tern.tla.child.actions;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.tla.child.tree.Formulas;
import tern.tla.child.tree.SpecTree;
import tern.tla.wire.StepDetail;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.LabelNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SubstInNode;
import tlc2.tool.Action;
import tlc2.tool.EvalControl;
import tlc2.tool.IContextEnumerator;
import tlc2.tool.ITool;
import tlc2.tool.StateVec;
import tlc2.tool.TLCState;
import tlc2.tool.ToolGlobals;
import tlc2.util.Context;
import tlc2.value.IValue;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.Enumerable;
import tlc2.value.impl.LazyValue;
import tlc2.value.impl.StringValue;

/// Finds the branches of an action's formula that lead from one state to successors that TLC has
/// already computed. It follows `\/`, `/\`, `\E`, `IF`, `CASE`, `LET`, `INSTANCE`, calls of actions
/// and actions that are passed as arguments. TLC evaluates every other expression. So it can
/// neither add nor remove a step.
///
/// A branch is *live* while it satisfies every part of the formula that it has passed.
final class Branches {
  /// The number of branches up to which it is cheapest to test each against a formula.
  private static final int MAX_TESTED_BRANCHES = 8;

  private final ITool tool;
  private final Piece piece;
  private final TLCState from;
  private final List<TLCState> successors;
  private final StepDetail detail;

  /// The fingerprint of each successor; null until one is needed.
  private long @Nullable [] fingerprints;

  /// The calls that are being followed, outermost first.
  private final List<Call> running;

  /// The number of calls of [#wrapped] that have not returned.
  private int wrappedDepth;

  Branches(ITool tool, Piece piece, TLCState from, List<TLCState> successors, StepDetail detail) {
    this.tool = tool;
    this.piece = piece;
    this.from = from;
    this.successors = successors;
    this.detail = detail;
    this.running = new ArrayList<>(piece.running());
  }

  /// Returns a branch for each successor, with only the calls that lead to the piece.
  List<Branch> unfollowed() {
    List<Branch> live = new ArrayList<>();
    for (int i = 0; i < successors.size(); i++) {
      live.add(piece.path().leadingTo(i));
    }
    return live;
  }

  /// Returns the branches of the piece that lead to one of the successors.
  List<Branch> all() {
    return follow(piece.formula(), piece.bound(), unfollowed());
  }

  /// Returns the values of a call's arguments in a branch; none if one of them is an operator, or a
  /// set that is infinite or very large.
  List<IValue> parameters(Call call, Branch branch) {
    List<IValue> values = new ArrayList<>();
    for (ExprOrOpArgNode argument : call.arguments()) {
      List<IValue> value = valueIfStorable(argument, call, branch);
      if (value.isEmpty()) {
        return List.of();
      }
      values.addAll(value);
    }
    return Collections.unmodifiableList(values);
  }

  /// Returns all arguments of a call. An argument that [#parameters] refuses is given as its text.
  List<IValue> writtenParameters(Call call, Branch branch) {
    return call.arguments().stream()
        .map(argument ->
            valueIfStorable(argument, call, branch).stream()
                .findFirst()
                .orElseGet(() -> new StringValue(Formulas.text(argument))))
        .toList();
  }

  private List<IValue> valueIfStorable(ExprOrOpArgNode argument, Call call, Branch branch) {
    return ifStorable(() -> eval(argument, call.bound(), List.of(branch)));
  }

  /// Returns a value if a state could hold it, and it is not a very large set.
  static List<IValue> ifStorable(Supplier<IValue> evaluation) {
    return orNone(() -> {
      IValue value = evaluation.get();
      if (value instanceof Enumerable set && set.size() > StepDetail.MAX_SET_SIZE) {
        return List.of();
      }
      value.fingerPrint(0); // fails unless a state could hold the value
      return List.of(value);
    });
  }

  /// Returns the continuations of the `live` branches that also satisfy `node`.
  private List<Branch> follow(SemanticNode node, Context bound, List<Branch> live) {
    if (live.isEmpty()) {
      return live;
    }
    return switch (node) {
      case LetInNode let -> follow(let.getBody(), bound, live);
      case LabelNode label -> follow(label.getBody(), bound, live);
      case SubstInNode instance ->
          follow(instance.getBody(), Formulas.substituted(tool, instance, bound), live);
      case OpApplNode call when Formulas.isAction(call) -> followAction(call, bound, live);
      case OpApplNode call when isInWrapper() && Formulas.isAction(call, bound) ->
          wrapped(() -> followAction(call, bound, live));
      default -> satisfying(node, bound, live);
    };
  }

  /// Whether a parameter may stand for an action, or for a primed expression.
  private boolean isInWrapper() {
    for (Call call : running) {
      if (call.arguments().stream().anyMatch(Formulas::isAction)) {
        return true;
      }
    }
    return false;
  }

  /// Follows all branches together, unless the call needs the values of one successor.
  private List<Branch> followAction(OpApplNode call, Context bound, List<Branch> live) {
    return live.size() > 1 && Formulas.bindsPrimed(call)
        ? live.stream().flatMap(it -> followAction(call, bound, List.of(it)).stream()).toList()
        : orNone(() -> followCall(call, bound, live));
  }

  private List<Branch> followCall(OpApplNode call, Context bound, List<Branch> live) {
    ExprOrOpArgNode[] arguments = call.getArgs();
    Set<Branch> found = new LinkedHashSet<>();
    switch (SpecTree.opcode(call)) {
      case SpecTree.NOT_BUILT_IN -> found.addAll(followOperator(call, bound, live));
      case ToolGlobals.OPCODE_cl, ToolGlobals.OPCODE_land -> { // conjunction
        List<Branch> remaining = settled(live);
        for (ExprOrOpArgNode conjunct : arguments) {
          remaining = follow(conjunct, bound, remaining);
        }
        found.addAll(remaining);
      }
      case ToolGlobals.OPCODE_dl, ToolGlobals.OPCODE_lor -> { // disjunction
        for (ExprOrOpArgNode disjunct : arguments) {
          found.addAll(follow(disjunct, bound, live));
        }
      }
      case ToolGlobals.OPCODE_be -> { // \E x \in S : body
        ExprOrOpArgNode body = arguments[0];
        IContextEnumerator bindings =
            tool.contexts(call, bound, from, primed(live), EvalControl.Clear);
        for (Context next = bindings.nextElement(); next != null; next = bindings.nextElement()) {
          found.addAll(follow(body, next, choosing(call, next, candidates(body, next, live))));
        }
      }
      case ToolGlobals.OPCODE_ite -> { // IF, THEN and ELSE, in that order
        List<Branch> then = satisfying(arguments[0], bound, live);
        found.addAll(follow(arguments[1], bound, then));
        found.addAll(follow(arguments[2], bound, without(live, then)));
      }
      case ToolGlobals.OPCODE_case -> {
        List<Branch> remaining = live;
        for (ExprOrOpArgNode arm : arguments) {
          ExprOrOpArgNode condition = ((OpApplNode) arm).getArgs()[0]; // null for OTHER
          ExprOrOpArgNode result = ((OpApplNode) arm).getArgs()[1];
          List<Branch> then =
              condition == null ? remaining : satisfying(condition, bound, remaining);
          found.addAll(follow(result, bound, then));
          remaining = without(remaining, then);
        }
      }
      case ToolGlobals.OPCODE_eq -> {
        // The right side of x' = e is the same for all successors.
        IValue value = eval(arguments[1], bound, live);
        found.addAll(filter(live, it -> eval(arguments[0], bound, it).equals(value)));
      }
      default -> {
        List<Branch> satisfied = satisfying(call, bound, live);
        boolean enters = detail.enclosed() && Formulas.ENCLOSING.contains(SpecTree.opcode(call));
        found.addAll(
            enters && !satisfied.isEmpty()
                ? wrapped(() -> followEnclosed(call, bound, satisfied))
                : satisfied);
      }
    }
    return List.copyOf(found);
  }

  /// Continues the branches that satisfy `=>`, `\A`, `[A]_v` or `<<A>>_v` inside that formula.
  private List<Branch> followEnclosed(OpApplNode call, Context bound, List<Branch> live) {
    ExprOrOpArgNode[] arguments = call.getArgs();
    return switch (SpecTree.opcode(call)) {
      case ToolGlobals.OPCODE_implies -> followIf(arguments[0], arguments[1], bound, live);
      case ToolGlobals.OPCODE_bf -> {
        List<Branch> remaining = live;
        var bindings = tool.contexts(call, bound, from, primed(live), EvalControl.Clear);
        for (Context next = bindings.nextElement(); next != null; next = bindings.nextElement()) {
          remaining = follow(arguments[0], next, remaining);
        }
        yield remaining;
      }
      default -> followIf(arguments[0], arguments[0], bound, live);
    };
  }

  /// Follows `formula` in the branches that satisfy `condition`, and keeps the others as they are.
  private List<Branch> followIf(
      SemanticNode condition, SemanticNode formula, Context bound, List<Branch> live) {
    List<Branch> then = satisfying(condition, bound, live);
    return Stream.concat(follow(formula, bound, then).stream(), without(live, then).stream())
        .toList();
  }

  private List<Branch> choosing(OpApplNode exists, Context binding, List<Branch> live) {
    if (!detail.choices()) {
      return live;
    }
    List<Call> owners = List.copyOf(running);
    return live.stream().map(it -> it.choosing(exists, binding, owners)).toList();
  }

  /// Returns the `live` branches, without those whose successor TLC does not generate from
  /// `formula`. Otherwise each element of a quantifier's set would be tested with every successor.
  private List<Branch> candidates(SemanticNode formula, Context bound, List<Branch> live) {
    if (live.size() <= MAX_TESTED_BRANCHES) {
      return live;
    }
    Set<Long> generated = new HashSet<>();
    try {
      Action part = new Action(formula, bound, piece.outer().action().getOpDef());
      StateVec states = tool.getNextStates(part, from);
      for (int i = 0; i < states.size(); i++) {
        if (!states.elementAt(i).allAssigned()) {
          return live;
        }
        generated.add(states.elementAt(i).fingerPrint());
      }
    } catch (RuntimeException ignored) {
      return live; // the formula reads a primed variable that another conjunct assigns
    }
    return live.stream().filter(it -> generated.contains(fingerprint(it))).toList();
  }

  private long fingerprint(Branch branch) {
    if (fingerprints == null) {
      fingerprints = successors.stream().mapToLong(TLCState::fingerPrint).toArray();
    }
    return fingerprints[branch.successor()];
  }

  private List<Branch> followOperator(OpApplNode call, Context bound, List<Branch> live) {
    Object meaning = Formulas.lookup(tool, call.getOperator(), bound);
    if (meaning instanceof LazyValue argument && isInWrapper()) {
      return follow(argument.expr, argument.con, live);
    }
    if (!(meaning instanceof OpDefNode operator) || operator.getBody() == null) {
      return satisfying(call, bound, live);
    }
    if (Formulas.isAction(operator)) {
      return followBody(operator, call, bound, live);
    }
    return Formulas.bindsPrimed(call) || isInWrapper()
        ? wrapped(() -> followBody(operator, call, bound, live))
        : satisfying(call, bound, live);
  }

  private List<Branch> followBody(
      OpDefNode operator, OpApplNode call, Context bound, List<Branch> live) {
    Call plain = Call.of(operator, call, bound);
    Call called = wrappedDepth > 0 ? plain.wrapped() : plain;
    Context inside = Formulas.inCall(tool, operator, call, bound);
    running.add(called);
    try {
      return settled(
          follow(operator.getBody(), inside, live.stream().map(it -> it.calling(called)).toList()));
    } finally {
      running.removeLast();
    }
  }

  /// Follows a formula whose calls are not direct ones, such as an argument. None is the main call.
  private List<Branch> wrapped(Supplier<List<Branch>> following) {
    wrappedDepth++;
    try {
      return following.get();
    } finally {
      wrappedDepth--;
    }
  }

  /// Fixes the main call of each branch; see [Branch#settled].
  private List<Branch> settled(List<Branch> live) {
    return wrappedDepth > 0
        ? live
        : live.stream().map(it -> it.settled(piece.outer().name())).toList();
  }

  private static List<Branch> without(List<Branch> live, List<Branch> taken) {
    Set<Branch> remaining = new LinkedHashSet<>(live);
    taken.forEach(remaining::remove);
    return List.copyOf(remaining);
  }

  /// Returns the `live` branches in which a formula is true. Evaluates a state predicate only once.
  private List<Branch> satisfying(SemanticNode formula, Context bound, List<Branch> live) {
    if (Formulas.isAction(formula) || live.isEmpty()) {
      return filter(live, alone -> isTrue(eval(formula, bound, alone)));
    }
    return orNone(() -> isTrue(eval(formula, bound, live)) ? live : List.of());
  }

  private static boolean isTrue(IValue value) {
    return value instanceof BoolValue truth && truth.getVal();
  }

  /// Returns the branches that pass a test. The test receives each branch alone in a list, so that
  /// [#eval] gives primed variables the values of its successor. A test that throws has failed.
  private static List<Branch> filter(List<Branch> live, Predicate<List<Branch>> test) {
    return live.stream()
        .map(List::of)
        .flatMap(one -> orNone(() -> test.test(one) ? one : List.<Branch>of()).stream())
        .toList();
  }

  private IValue eval(SemanticNode node, Context bound, List<Branch> live) {
    return tool.eval(node, bound, from, primed(live), EvalControl.Clear);
  }

  /// Returns the successor of the `live` branches, or a state without values if they have several.
  private TLCState primed(List<Branch> live) {
    int first = live.getFirst().successor();
    return live.stream().allMatch(it -> it.successor() == first)
        ? successors.get(first)
        : TLCState.Empty;
  }

  /// Returns the result of an evaluation, or nothing if it fails. TLC has evaluated the branches
  /// that lead to a successor, but on another branch it may refuse to compare `1` with `"none"`.
  private static <T> List<T> orNone(Supplier<List<T>> evaluation) {
    try {
      return evaluation.get();
    } catch (RuntimeException | StackOverflowError ignored) {
      return List.of();
    }
  }
}
