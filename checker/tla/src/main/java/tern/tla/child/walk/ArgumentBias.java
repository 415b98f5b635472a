package tern.tla.child.walk;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import tern.tla.child.actions.Piece;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.ModelValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.Value;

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

  /// The number of pieces that one step may postpone. A bias that needs more is too slow, and ends.
  private static final int MAX_POSTPONED = 40;

  private final SplittableRandom random;
  private @Nullable Argument chosen;
  private boolean isBeginning;
  private boolean favours;
  private int stepsLeft;
  private int postponed;

  /// A number, string or model value.
  ///
  /// @param role the name to which it is bound, or its field or position
  private record Argument(Object role, long fingerprint, boolean isModelValue) {
    /// Whether both name the same thing. A model value does so in every role.
    boolean matches(Argument other) {
      return fingerprint == other.fingerprint && (isModelValue || role.equals(other.role));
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

  /// Whether the pieces of the next step must show all their arguments, which takes longer.
  boolean needsArguments() {
    return isBeginning || chosen != null;
  }

  /// Whether a piece has to wait for the end of the bias.
  boolean postpones(Piece piece) {
    boolean waits = chosen != null && opposes(piece, chosen);
    postponed += waits ? 1 : 0;
    return waits;
  }

  private boolean opposes(Piece piece, Argument argument) {
    boolean hasOther = false;
    for (var it : arguments(piece)) {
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

  /// Notes that the walk has taken a step of this piece, which may begin or end a bias.
  void noteStep(Piece piece) {
    if (chosen != null) {
      chosen = --stepsLeft > 0 ? chosen : null;
    } else if (isBeginning) {
      var all = arguments(piece);
      var processes = all.stream().filter(Argument::isModelValue).toList(); // by convention
      var candidates = processes.isEmpty() || random.nextBoolean() ? all : processes;
      chosen = candidates.isEmpty() ? null : candidates.get(random.nextInt(candidates.size()));
      favours = random.nextInt(FAVOUR_ODDS) == 0;
      stepsLeft =
          (int) (MIN_STEPS * StrictMath.pow((double) MAX_STEPS / MIN_STEPS, random.nextDouble()));
    }
  }

  private static List<Argument> arguments(Piece piece) {
    var all = new ArrayList<Argument>();
    for (var branch : List.of(piece.outer().origin(), piece.path())) {
      for (var it : branch.choices()) {
        add(it.name().getName(), it.binding().lookup(it.name()), all);
      }
    }
    if (all.isEmpty()) { // as in Step("a") \/ Step("b")
      addElements(piece.outer().parameters(), all);
    }
    return all;
  }

  private static void add(Object role, @Nullable Object value, List<Argument> all) {
    if (value instanceof IntValue || value instanceof StringValue || value instanceof ModelValue) {
      all.add(new Argument(role, ((Value) value).fingerPrint(0), value instanceof ModelValue));
    } else if (value instanceof TupleValue tuple) {
      addElements(List.of(tuple.elems), all);
    } else if (value instanceof RecordValue record) {
      for (int i = 0; i < record.names.length; i++) {
        add(record.names[i], record.values[i], all);
      }
    }
  }

  private static void addElements(List<?> values, List<Argument> all) {
    for (int i = 0; i < values.size(); i++) {
      add(i, values.get(i), all);
    }
  }
}
