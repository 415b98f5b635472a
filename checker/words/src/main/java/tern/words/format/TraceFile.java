package tern.words.format;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import tern.checker.value.Value;
import tern.tla.TextFiles;
import tern.tla.trace.BadTrace;
import tern.tla.trace.Call;
import tern.tla.trace.Fields;
import tern.tla.trace.Step;
import tern.tla.trace.Trace;
import tern.tla.trace.TraceReader;
import tern.tla.trace.TraceSpec;
import tern.words.codec.ClusterCodec;
import tern.words.story.Actions;

/// Reads a trace of Tern's migration spec in any supported format, and checks the names of its
/// actions, parameters and variables.
public final class TraceFile {
  /// The variables and actions of the spec, derived from the kernel's types.
  static final TraceSpec SPEC =
      new TraceSpec(
          new ClusterCodec().form().fields(),
          name -> Actions.find(name).isPresent(),
          Actions::parameters);

  /// The variables of the spec.
  public static final Set<String> VARIABLES =
      Collections.unmodifiableSet(new TreeSet<>(SPEC.variables().keySet()));

  private TraceFile() {}

  /// Reads a trace file. Throws [BadTrace] if the file is not a valid trace.
  public static Trace read(Path file) {
    return parse(file.toString(), TextFiles.read(file));
  }

  /// Parses the text of a trace. `file` is used only in error messages.
  public static Trace parse(String file, String text) {
    Trace trace = TraceReader.parse(file, text, SPEC);
    trace.steps().forEach(step -> checkNames(trace, step, VARIABLES));
    return trace;
  }

  /// Parses a trace whose states may be incomplete: each step may give only part of its state, or
  /// none of it.
  public static Trace parsePartial(String file, String text) {
    Trace trace = TraceReader.parseSteps(file, text, SPEC);
    trace.steps().forEach(step -> checkNames(trace, step, Set.of()));
    return trace;
  }

  private static void checkNames(Trace trace, Step step, Set<String> required) {
    Call call = step.call();
    if (call != null && !call.action().equals(Call.INIT) && Actions.find(call.action()).isEmpty()) {
      throw new BadTrace(trace.file(), step.line(), Actions.unknown(call.action()));
    }
    if (call != null) {
      checkParameters(trace, step, call);
    }
    if (step.state() != null) {
      checkState(trace, step, step.state(), required);
    }
  }

  private static void checkParameters(Trace trace, Step step, Call call) {
    List<String> known = Actions.parameters(call.action());
    for (String name : call.parameters().keySet()) {
      if (!known.contains(name)) {
        throw new BadTrace(
            trace.file(),
            step.line(),
            call.action()
                + " has no parameter "
                + name
                + (known.isEmpty()
                    ? "; it takes none"
                    : "; its parameters are " + String.join(", ", known)));
      }
    }
  }

  private static void checkState(Trace trace, Step step, Value state, Set<String> required) {
    try {
      Set<String> missing = new TreeSet<>(required);
      missing.removeAll(Fields.names(state));
      Set<String> foreign = Fields.names(state);
      VARIABLES.forEach(foreign::remove);
      if (!missing.isEmpty() || !foreign.isEmpty()) {
        throw new BadTrace(
            trace.file(),
            step.line(),
            "not a state of Migration: "
                + (missing.isEmpty()
                    ? "unknown variables: " + String.join(", ", foreign)
                    : "missing variables: " + String.join(", ", missing)));
      }
    } catch (Fields.Misshapen e) {
      throw new BadTrace(trace.file(), step.line(), String.valueOf(e.getMessage()));
    }
  }

  /// Throws [BadTrace] at the first state whose variable `mds` does not map ranks to their states.
  /// Such a trace cannot come from any version of the spec, even an edited one.
  public static void requireRanks(Trace trace) {
    for (Step step : trace.steps()) {
      try {
        if (step.state() != null) {
          var _ = Fields.mappings(Fields.field(step.state(), "mds"));
        }
      } catch (Fields.Misshapen e) {
        throw new BadTrace(trace.file(), step.line(), String.valueOf(e.getMessage()));
      }
    }
  }
}
