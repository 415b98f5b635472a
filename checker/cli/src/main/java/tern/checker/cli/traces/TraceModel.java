package tern.checker.cli.traces;

import java.nio.file.Path;
import java.util.HashSet;
import tern.checker.binding.Installation;
import tern.checker.ceph.CephBinding;
import tern.checker.ceph.correction.StoredTrace;
import tern.checker.ceph.explain.HeaderValidation;
import tern.checker.ceph.format.EnabledRepairs;
import tern.checker.ceph.liveness.TraceEnding;
import tern.checker.ceph.model.Manifest.Protocol;
import tern.checker.ceph.model.ModelFile;
import tern.checker.cli.command.ModelOptions;
import tern.harness.Plain;
import tern.tla.UserError;
import tern.tla.trace.Trace;
import tern.tla.trace.TraceFormatException;
import tern.tla.trace.TraceHeader;

/// Finds the model of Ceph, with its settings, on which a stored trace is replayed.
record TraceModel(ModelOptions options) {
  /// The result of [StoredTrace#fit] that no other set of repairs can improve.
  private static final int WHOLE_TRACE_FITS = Integer.MAX_VALUE;

  /// The result of [StoredTrace#fit] for a trace of which no step is allowed.
  private static final int NOTHING_FITS = 0;

  /// The number of repairs that `sound` has had at least, since revision 4 of traces.
  private static final int REPAIRS_OF_REVISION_4 = 75;

  /// Returns the model `name`, configured for replaying `trace`. The settings come from the trace's
  /// header, and the command-line options override them.
  CephBinding asRecorded(String name, Trace trace) {
    options.tolerateFaultyModule();
    boolean fromHeader = name.equals(trace.head().model()) && !options.isGiven("--model");
    var model = fromHeader ? options.resolve(name, Path.of(trace.file())) : name;
    boolean missing = fromHeader && !ModelFile.isThere(Installation.models(), model);
    if (!missing) {
      // An error in the model or the options must surface here, where it is not blamed on the
      // trace.
      var _ = options.choose(model);
    }
    try {
      return options.choose(model, trace.head());
    } catch (UserError e) {
      var advice =
          missing && ModelFile.isPath(model)
              ? "; put the model beside the trace, or name it with --model"
              : "";
      throw new UserError(trace.place() + ": " + e.getMessage() + advice, e);
    }
  }

  /// Returns the model of a trace that an earlier release may have written. In earlier releases,
  /// the repaired protocol `sound` had fewer repairs. If the trace gets further with such an
  /// earlier set of repairs, to its end or to a correction of the model, and `--protocol` is not
  /// given, uses that set and prints a note.
  CephBinding bestFitting(String name, Trace trace) {
    var chosen = asRecorded(name, trace);
    var violable = new HashSet<>(TraceEnding.properties());
    violable.addAll(chosen.file().properties().invariantNames());
    HeaderValidation.requireNames(trace, chosen.model(), violable);
    if (options.isGiven("--protocol")
        || ModelOptions.recordedProtocol(trace.head()) != Protocol.SOUND) {
      return chosen;
    }
    var best = withBestFittingRepairs(chosen, trace);
    if (!best.protocol().equals(chosen.protocol())) {
      options.note(
          Plain.of(
              "%s was written when the variant sound had fewer repairs; reading it as %s"
                  .formatted(trace.file(), best.protocol())));
    }
    return best;
  }

  /// Returns `sound`, or its model with the repairs of an earlier release if `trace` gets further
  /// with those.
  private CephBinding withBestFittingRepairs(CephBinding sound, Trace trace) {
    var head = trace.head();
    var model = String.valueOf(sound.head().model());
    var best = sound;
    int bestFit = fit(sound, trace);
    for (var fewer : EnabledRepairs.formerlySound()) {
      if (bestFit == WHOLE_TRACE_FITS
          || (head.revision() >= 4 && fewer.size() < REPAIRS_OF_REVISION_4)) {
        break;
      }
      var former =
          options.choose(
              model,
              new TraceHeader(model, Protocol.SEED.toString(), fewer, head.set(), head.violates()));
      int fit = fit(former, trace);
      if (fit > bestFit) {
        best = former;
        bestFit = fit;
      }
    }
    return best;
  }

  /// Returns how far a model allows a trace, as [StoredTrace#fit] measures it.
  private static int fit(CephBinding chosen, Trace trace) {
    try {
      return StoredTrace.fit(chosen.replay(trace));
    } catch (TraceFormatException _) { // the command reports it, unless other repairs fit better
      return NOTHING_FITS;
    }
  }
}
