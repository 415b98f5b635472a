package tern.checker.conform;

import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.SpecOutline;
import tern.checker.tlc.TlcException;
import tern.checker.tlc.wire.Fault;
import tern.tla.UserError;

/// Recognises failures that are due to a feature that the comparison lacks, and not to a mistake in
/// the protocol or its spec.
final class Unsupported {
  private static final int ACTION_LEVEL = 2;
  private static final Pattern MISSING_MODULE =
      Pattern.compile("Cannot find source file for module (\\w+)");

  private Unsupported() {}

  /// Throws a [UserError] if the two sides differ because Tern cannot name one of the spec's steps.
  static void reject(Conformance.Unmatched steps, SpecOutline outline) {
    for (var ours : steps.kernel()) {
      for (var theirs : steps.spec()) {
        if (ours.state().equals(theirs.state())
            && isHidden(ours.action(), theirs.action(), outline)) {
          throw new UserError(hidden(ours.action(), theirs.action(), outline));
        }
      }
    }
  }

  /// Whether the spec defines the action `ours`, but TLC reports its steps as `theirs`: under
  /// another name, or without parameters.
  private static boolean isHidden(ActionCall ours, ActionCall theirs, SpecOutline outline) {
    var operator = outline.operators().get(ours.name());
    return operator != null
        && operator.level() == ACTION_LEVEL
        && operator.arity() == ours.parameters().size()
        && (!outline.actions().contains(ours.name())
            || theirs.equals(new ActionCall(ours.name(), List.of())));
  }

  private static String hidden(ActionCall ours, ActionCall theirs, SpecOutline outline) {
    var inner = Objects.requireNonNull(outline.operators().get(ours.name()));
    var outer = outline.operators().get(theirs.name());
    var spot = outer == null ? inner.spot() : outer.spot();
    String message;
    if (outer != null && !ours.name().equals(theirs.name()) && spot.equals(inner.spot())) {
      // All operators of an INSTANCE have the position of that statement.
      message =
          "the actions of an INSTANCE, and sees %s as %s: use EXTENDS for the module that defines %s";
    } else if (theirs.parameters().isEmpty()) {
      message =
          "an action under a condition, or with parameters that depend on the state, and sees %s as %s: in Next, quantify over a constant set, and move the condition into %s";
    } else {
      message =
          "an action inside another action, such as a PlusCal label, and sees %s as %s: call %s directly in Next";
    }
    return "%s.tla:%s: Tern does not support %s"
        .formatted(spot.module(), spot.line(), message.formatted(ours, theirs, ours.name()));
  }

  /// Returns `failure`, or an exception that also says what to do if a module is missing.
  static TlcException explained(TlcException failure) {
    var missing = MISSING_MODULE.matcher(failure.fault().message());
    if (!missing.find()) {
      return failure;
    }
    var message =
        "cannot find the module %s: put %1$s.tla beside the spec, or name its directory or jar with --library or SameGraph's library(...)"
            .formatted(missing.group(1));
    return new TlcException(new Fault(Fault.Kind.PARSE, message, failure.fault().spots()), null);
  }
}
