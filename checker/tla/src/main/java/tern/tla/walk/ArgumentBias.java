package tern.tla.walk;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.tla.eval.value.Atom;
import tern.tla.eval.value.FunVal;
import tern.tla.eval.value.Val;

/// Starves or favours one argument for a part of a walk, so that a process can fall far behind the
/// others. The argument is one of a step that the walk has just taken: a value that `\E` has bound,
/// a field of such a value, as with the receiver of a message, or an action's parameter.
///
/// The constants here were tuned on specs whose bug needs one slow process, and on the four specs
/// that the table in `bench.md` marks.
final class ArgumentBias {
  /// While there is no bias, one in this many steps begins one.
  private static final int BEGIN_ODDS = 4;

  /// The first steps of a walk seldom begin a bias, since it slows the search for shallow bugs.
  private static final int EARLY_STEPS = 40;

  private static final int EARLY_BEGIN_ODDS = 128;

  /// One in this many biases favours its argument, and the others starve it.
  private static final int FAVOUR_ODDS = 4;

  /// The range of the number of steps for which a bias lasts. Every scale in it is as likely.
  private static final int MIN_STEPS = 16;

  private static final int MAX_STEPS = 256;

  /// The number of successors that one step may postpone. A bias that needs more is too slow, and
  /// ends.
  private static final int MAX_POSTPONED = 40;

  private final SplittableRandom random;
  private @Nullable Argument chosen;
  private boolean isBeginning;
  private boolean favours;
  private int stepsLeft;
  private int postponed;

  /// A number, string or model value.
  ///
  /// @param role its field or position, or its kind if it is bound by itself
  private record Argument(String role, String text, boolean isModelValue) {
    /// Whether both name the same thing. A model value does so in every role.
    boolean matches(Argument other) {
      return text.equals(other.text) && (isModelValue || role.equals(other.role));
    }
  }

  ArgumentBias(SplittableRandom random) {
    this.random = random;
  }

  boolean isActive() {
    return chosen != null;
  }

  /// Decides whether the next step of a walk of this length is to supply an argument.
  void beforeStep(int length) {
    chosen = postponed > MAX_POSTPONED ? null : chosen;
    postponed = 0;
    isBeginning =
        chosen == null && random.nextInt(length < EARLY_STEPS ? EARLY_BEGIN_ODDS : BEGIN_ODDS) == 0;
  }

  /// Whether a step has to wait for the end of the bias.
  ///
  /// @param bound the elements that the step has bound with `\E`
  /// @param call the step's name, and then its arguments
  boolean postpones(List<Val> bound, FunVal call) {
    boolean waits = chosen != null && opposes(arguments(bound, call), chosen);
    postponed += waits ? 1 : 0;
    return waits;
  }

  private boolean opposes(List<Argument> ofStep, Argument argument) {
    boolean hasOther = false;
    for (var it : ofStep) {
      if (it.matches(argument)) {
        return !favours;
      }
      hasOther |= it.role.equals(argument.role);
    }
    return favours && hasOther;
  }

  /// Ends the bias, since only postponed steps are left.
  void end() {
    chosen = null;
  }

  /// Notes that the walk has taken this step, which may begin or end a bias.
  void noteStep(Supplier<List<Val>> bound, FunVal call) {
    if (chosen != null) {
      chosen = --stepsLeft > 0 ? chosen : null;
    } else if (isBeginning) {
      var all = arguments(bound.get(), call);
      var processes = all.stream().filter(Argument::isModelValue).toList(); // by convention
      var candidates = processes.isEmpty() || random.nextBoolean() ? all : processes;
      chosen = candidates.isEmpty() ? null : candidates.get(random.nextInt(candidates.size()));
      favours = random.nextInt(FAVOUR_ODDS) == 0;
      stepsLeft =
          (int) (MIN_STEPS * StrictMath.pow((double) MAX_STEPS / MIN_STEPS, random.nextDouble()));
    }
  }

  private static List<Argument> arguments(List<Val> bound, FunVal call) {
    var all = new ArrayList<Argument>();
    for (Val element : bound) {
      add(element instanceof Atom atom ? atom.kind().name() : "", element, all);
    }
    if (all.isEmpty()) { // as in Step("a") \/ Step("b")
      addParts(call, /* first= */ 1, all);
    }
    return all;
  }

  private static void add(String role, Val value, List<Argument> all) {
    if (value instanceof Atom atom && atom.kind() != Atom.Kind.BOOLEAN) {
      all.add(new Argument(role, atom.text(), atom.kind() == Atom.Kind.MODEL_VALUE));
    } else if (value instanceof FunVal function) {
      addParts(function, /* first= */ 0, all);
    }
  }

  /// Adds the items of a tuple, or the fields of a record.
  private static void addParts(FunVal function, int first, List<Argument> all) {
    for (int i = first; i < function.size(); i++) {
      if (function.keys().get(i) instanceof Atom key && key.kind() != Atom.Kind.MODEL_VALUE) {
        add(key.text(), function.result(i), all);
      }
    }
  }
}
