package tern.tla.eval;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import tern.tla.eval.code.Conditions;
import tern.tla.eval.code.Failure;
import tern.tla.eval.code.Frame;
import tern.tla.eval.code.Step;
import tern.tla.eval.value.Pool;
import tern.tla.eval.value.Undefined;
import tern.tla.eval.value.Val;
import tern.tla.formula.Callers;
import tern.tla.formula.Formula;
import tern.tla.formula.Primitive;
import tern.tla.formula.ResolvedSpec;

/// A spec that is ready for evaluation. A state is an array with the number of each variable's
/// value. Thread-safe; each thread takes an [Evaluator] of its own.
///
/// ```java
/// var spec = TranslatedSpec.of(resolved);
/// var evaluator = spec.evaluator();
/// var state = new int[spec.width()];
/// evaluator.initialStates().copyState(0, state);
/// boolean isSafe = evaluator.holds(spec.formula("Safe"), state);
/// ```
public final class TranslatedSpec {
  private static final String TOO_DEEP = "a formula that is nested too deeply";

  private final ResolvedSpec spec;
  private final Pool pool;
  private final Numbering numbering;
  private final Translator translator;
  private final Scope root = Scope.root();
  private final Map<String, Code> formulas = new HashMap<>();
  private final List<Actions.Action> parts;
  private final Callers asserting = new Callers(Primitive.ASSERT);

  final Step init;
  final Step[] actions;

  /// A condition for each of the `actions`, which rules most of them out in most states.
  final Conditions preconditions;

  private TranslatedSpec(ResolvedSpec spec) {
    this.spec = spec;
    this.pool = new Pool(spec.names());
    this.numbering = new Numbering(spec, pool);
    this.translator = new Translator(spec, pool);
    this.init = translator.steps.search(translator.translate(spec.init(), root.primed(true)));
    this.parts = Actions.of(spec.next(), root, translator);
    this.actions =
        parts.stream().map(it -> translator.steps.search(it.code())).toArray(Step[]::new);
    this.preconditions =
        new Conditions(
            parts.stream().map(it -> translator.steps.precondition(it.code())).toList(),
            translator.caches);
  }

  /// Translates the initial predicate and the next-state relation.
  ///
  /// @throws Undefined if TLC must evaluate the whole spec
  public static TranslatedSpec of(ResolvedSpec spec) {
    if (spec.variables().size() > Frame.MAX_VARIABLES) {
      throw new Undefined("more than 64 variables");
    }
    try {
      return new TranslatedSpec(spec);
    } catch (StackOverflowError _) {
      throw new Undefined(TOO_DEEP);
    }
  }

  /// Returns the number of variables.
  public int width() {
    return spec.variables().size();
  }

  public Numbering numbering() {
    return numbering;
  }

  /// Returns the code of one of the [ResolvedSpec#formulas].
  public synchronized Code formula(String name) {
    return formulas.computeIfAbsent(
        name, _ -> translate(Objects.requireNonNull(spec.formulas().get(name), name)));
  }

  /// Translates a state function or an action of this spec.
  public synchronized Code translate(Formula formula) {
    try {
      return new Code(translator.translate(formula, root));
    } catch (StackOverflowError _) {
      return new Code(new Failure(TOO_DEEP));
    }
  }

  /// Combines formulas that are always tested together.
  public synchronized Conditions together(Collection<Code> codes) {
    return new Conditions(codes.stream().map(it -> it.expr).toList(), translator.caches);
  }

  /// Returns the number of parts that the next-state relation has, once it is split at `\/` and at
  /// `\E` over constant sets.
  public int actionCount() {
    return actions.length;
  }

  /// Returns the name of the steps of such a part, or of the group of actions that it belongs to.
  public String actionName(int action) {
    return parts.get(action).name();
  }

  /// Returns the elements that such a part has in place of the names that `\E` binds.
  public List<Val> actionChoices(int action) {
    return parts.get(action).choices();
  }

  /// Whether such a part may call `Assert`.
  public synchronized boolean mayAssert(int action) {
    return asserting.include(parts.get(action).formula());
  }

  /// Returns a new evaluator. It has its own memos, so a thread should keep it.
  public Evaluator evaluator() {
    return new Evaluator(this, new Frame(pool, width()));
  }
}
