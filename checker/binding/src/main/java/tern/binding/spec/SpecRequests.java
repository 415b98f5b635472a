package tern.binding.spec;

import java.util.function.Supplier;
import tern.checker.engine.InvalidProtocolException;
import tern.tla.tlc.TlcException;
import tern.tla.wire.Fault;

/// Converts the failures of TLC to those of a protocol.
public final class SpecRequests {
  private SpecRequests() {}

  /// Evaluates a request. A false `Assert` is a violation, and any other failure is bad input.
  static <T> T ask(Supplier<T> request) {
    try {
      return request.get();
    } catch (TlcException e) {
      if (isViolation(e)) {
        e.setStackTrace(new StackTraceElement[0]); // the message has the position that matters
        throw e;
      }
      throw invalid(e);
    }
  }

  /// Whether a failure is a false `Assert` in some state.
  public static boolean isViolation(TlcException e) {
    return e.fault().kind() == Fault.Kind.ASSERTION && e.state() != null;
  }

  /// Returns any other failure as bad input.
  public static InvalidProtocolException invalid(TlcException e) {
    var problem = e.fault().toString().replaceFirst("\\.$", "");
    var invalid =
        new InvalidProtocolException(
            problem,
            problem.contains("TLCGet(level)")
                ? "Tern evaluates each state alone, so bound a variable instead, or use --max-depth"
                : "");
    invalid.initCause(e);
    return invalid;
  }

  /// Says what has failed, for an exception of [#ask].
  public static String headline(InvalidProtocolException error) {
    return error.getCause() instanceof TlcException e && e.fault().kind() == Fault.Kind.AMBIGUITY
        ? "Tern cannot tell two values apart"
        : "TLC cannot evaluate the spec";
  }
}
