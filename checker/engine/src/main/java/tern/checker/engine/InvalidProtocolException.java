package tern.checker.engine;

import tern.engine.Internal;

/// Thrown when a protocol or a property breaks a rule on which every result depends: for example,
/// it changes a state in place, or sends on a link of another node. Unlike an exception from the
/// protocol's own code, this is never reported as a violation.
///
/// Tern cannot see a change made before the [Step] exists, such as reusing one set for several
/// successors; `Set.copyOf` in a constructor rules this out. Tern does not watch static fields, and
/// reads the fields of at most 256 objects in one value that are neither records nor collections.
/// The fuzzer watches only a state machine's latest 20,000 modifiable values.
///
/// Equal values are stored once, so a step may receive an equal value of another class, such as
/// `Set.of()` for an empty `EnumSet`. Equal states must therefore behave alike; see
/// `docs/reference/library.md`. Steps whose order differs between JVMs may change the
/// counterexample, but no verdict.
///
/// Tern throws this exception if in any step:
///
/// - a state, message or event is changed in place. In a class without `equals`, mark a field as
///   `transient` if no step or property reads it;
/// - a step returns a new array, or a new object without `equals` and `hashCode`, because equal
///   states would never be recognised;
/// - a handler changes a field of its `Actor`;
/// - a node sends on another node's link, or a message in an inbox is not a `Mail` from its sender;
/// - two messages in a bag or set differ only in the identity of an object, such as a lambda;
/// - an address, budget, link or node does not exist, a result is `null`, or two properties have
///   one name.
///
/// It also refuses a declaration that it would ignore:
///
/// - `properties()` without its interface, or a property of `define` that an overriding
///   `properties()` drops;
/// - in an exhaustive search, `bounds()` without its interface, and likewise `fairness()` if
///   liveness is checked;
/// - an `initial()` that is not among the `initialStates()`;
/// - an `Unreliable` network with a number of faults, but no `Fault`;
/// - a property that is added to a `Fuzz` after `Schedules.of`, or one that a `Stage` is given and
///   cannot check.
///
/// A search that finds nothing is refused if the protocol has meanwhile changed one of its own
/// fields, or a variable that it has captured. Keep such a value in the state, or in a `transient`
/// field if no step or property reads it.
public final class InvalidProtocolException extends IllegalArgumentException {
  private static final long serialVersionUID = 1;

  private final String mistake;
  private final String remedy;

  /// Creates an exception whose message names a mistake, and then its remedy.
  public InvalidProtocolException(String mistake, String remedy) {
    super(remedy.isEmpty() ? mistake : mistake + "; " + remedy);
    this.mistake = mistake;
    this.remedy = remedy;
  }

  /// Creates an exception whose message names a mistake with an obvious remedy.
  @Internal
  public InvalidProtocolException(String mistake) {
    this(mistake, "");
  }

  /// Returns a copy whose message says in which state the mistake was made.
  ///
  /// @param steps the events that lead to the state, separated by commas; empty for none
  public InvalidProtocolException after(String steps) {
    var place = steps.isEmpty() ? ", in the initial state" : ", after " + steps;
    var located = new InvalidProtocolException(mistake + place, remedy);
    located.setStackTrace(getStackTrace());
    return located;
  }
}
