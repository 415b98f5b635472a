package tern.tla.child.tree;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import tern.tla.wire.Fault;
import tern.tla.wire.Fault.Kind;
import tern.tla.wire.Fault.Spot;
import tla2sany.st.Location;
import tlc2.output.EC;
import tlc2.tool.ConfigFileException;
import tlc2.tool.EvalException;
import tlc2.tool.FingerprintException;
import tlc2.tool.ITool;
import tlc2.tool.impl.CallStackTool;
import util.Assert.TLCRuntimeException;

/// Converts TLC's exceptions to [Fault]s.
public final class TlcErrors {
  /// The community modules with operators that TLC is meant to evaluate in Java.
  private static final Pattern COMMUNITY =
      Pattern.compile(
          "(Bags|FiniteSets|Sequences)Ext|Bitwise|Combinatorics|CSV|Folds|Functions|IOUtils|SVG");

  private TlcErrors() {}

  /// Returns the fault for an exception that was thrown while reading a spec.
  public static Fault reading(Throwable failure, String module, ModuleFinder resolver) {
    int code = code(failure);
    if (code == EC.TLC_PARSING_FAILED || code == EC.TLC_PARSING_FAILED2) {
      return Sany.faultOf(module, resolver);
    }
    if (failure instanceof ConfigFileException || isConfig(code)) {
      return new Fault(Kind.CONFIG, message(failure), List.of());
    }
    return evaluating(failure, List.of());
  }

  /// Returns the fault for an exception that was thrown while evaluating a spec.
  public static Fault evaluating(Throwable failure, List<Spot> spots) {
    if (failure instanceof FaultException known) {
      return known.fault();
    }
    String message = message(failure);
    Kind kind =
        switch (failure) {
          case OutOfMemoryError _ -> Kind.SYSTEM;
          default -> isAssertion(code(failure)) ? Kind.ASSERTION : Kind.EVALUATION;
        };
    List<Spot> places = spots.isEmpty() ? spots(message) : spots;
    if (!places.isEmpty() && COMMUNITY.matcher(places.getLast().module()).matches()) {
      message +=
          "\nSome operators of the community modules work only with CommunityModules.jar and a current TLC";
    }
    if (code(failure) == EC.TLC_MODULE_TLCGET_UNDEFINED
        && message.matches("(?s).*TLCGet\\(\\d+\\).*")) {
      message += "\nOutside a run of TLC itself, Tern skips each ASSUME that calls TLCSet";
    }
    return new Fault(kind, message, places);
  }

  /// Like [#evaluating(Throwable, List)], but tells an exception inside TLC from an error in the
  /// spec, and then names the action or operator `subject`.
  public static Fault evaluating(Throwable failure, Object subject, List<Spot> spots) {
    Throwable cause = failure instanceof FingerprintException it ? it.getRootCause() : failure;
    boolean insideTlc =
        cause instanceof RuntimeException && cause.getClass().getPackageName().startsWith("java.");
    return insideTlc
        ? new Fault(
            Kind.SYSTEM, "TLC threw %s while evaluating %s".formatted(cause, subject), spots)
        : evaluating(failure, spots);
  }

  /// Returns the positions in the spec at which the evaluation `failing` throws, outermost first.
  /// To find them, runs the evaluation again while recording TLC's call stack.
  public static List<Spot> stackOf(ITool tool, Function<ITool, ?> failing) {
    CallStackTool recorder = new CallStackTool(tool);
    try {
      var _ = failing.apply(recorder);
      return List.of();
    } catch (FingerprintException failure) { // knows only where the misused value comes from
      return spots(failure.getTrace());
    } catch (RuntimeException | StackOverflowError ignored) {
      // The failure is expected; the recorded call stack is the result.
    }
    return spots(recorder.toString());
  }

  public static boolean isConfig(int code) {
    return (code >= EC.TLC_CONFIG_VALUE_NOT_ASSIGNED_TO_CONSTANT_PARAM
            && code <= EC.TLC_CONFIG_NO_STATE_TYPE)
        || code == EC.TLC_CONFIG_UNDEFINED_OR_NO_OPERATOR
        || code == EC.TLC_CONFIG_SUBSTITUTION_NON_CONSTANT
        || (code >= EC.CFG_ERROR_READING_FILE && code <= EC.CFG_EXPECTED_SYMBOL);
  }

  static boolean isAssertion(int code) {
    return code == EC.TLC_VALUE_ASSERT_FAILED;
  }

  /// Returns the source positions that a message of TLC mentions, in order.
  public static List<Spot> spots(String text) {
    return Arrays.stream(Location.getParsedLocations(text))
        .filter(location -> location.beginLine() > 0)
        .map(TlcErrors::spot)
        .distinct()
        .toList();
  }

  public static Spot spot(Location at) {
    return new Spot(at.source(), at.beginLine(), at.beginColumn());
  }

  private static int code(Throwable failure) {
    return switch (failure) {
      case TLCRuntimeException runtime -> runtime.errorCode;
      case EvalException evaluation -> evaluation.getErrorCode();
      default -> EC.GENERAL;
    };
  }

  /// Returns the error message to report when the disk that holds TLC's working directory is full.
  static String fullDisk() {
    return "no space left on the disk that holds TLC's working files, in %s"
        .formatted(directory().getParent());
  }

  /// Returns this JVM's working directory.
  public static Path directory() {
    return Path.of("").toAbsolutePath();
  }

  /// Replaces TLC's message about a full disk with a clearer one, and returns any other text
  /// unchanged. TLC's own wording suggests that the spec may be at fault.
  public static String simplify(String text) {
    return text.contains("No space left on device") ? fullDisk() : text;
  }

  public static String message(Throwable failure) {
    String message = failure.getMessage();
    return switch (failure) {
      case FingerprintException wrapper -> message(wrapper.getRootCause());
      case StackOverflowError _ ->
          "stack overflow while evaluating the spec: a recursion is too deep or does not end";
      case OutOfMemoryError _ -> "out of memory";
      default ->
          message == null || message.isBlank() ? failure.toString() : simplify(message.strip());
    };
  }
}
