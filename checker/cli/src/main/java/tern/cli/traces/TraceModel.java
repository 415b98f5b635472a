package tern.cli.traces;

import io.vavr.collection.Iterator;
import java.nio.file.Path;
import java.util.HashSet;
import tern.binding.Installation;
import tern.ceph.CephBinding;
import tern.ceph.explain.HeaderValidation;
import tern.ceph.model.file.Manifest.Protocol;
import tern.ceph.model.file.ModelFile;
import tern.ceph.trace.correction.StoredTrace;
import tern.ceph.trace.format.EnabledRepairs;
import tern.ceph.verify.liveness.TraceEnding;
import tern.cli.command.ModelOptions;
import tern.support.UserError;
import tern.tla.trace.Trace;
import tern.tla.trace.TraceFormatException;
import tern.tla.trace.TraceHeader;

/// Finds the model of Ceph, with its settings, on which a stored trace is replayed.
record TraceModel(ModelOptions options) {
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
      options.noteFormerRepairs(trace.file(), best);
    }
    return best;
  }

  /// Returns `sound`, or its model with the repairs of an earlier release if `trace` gets further
  /// with those.
  private CephBinding withBestFittingRepairs(CephBinding sound, Trace trace) {
    var head = trace.head();
    var model = String.valueOf(sound.head().model());
    var former =
        Iterator.ofAll(EnabledRepairs.formerlySound())
            .takeWhile(it -> head.revision() < 4 || it.size() >= REPAIRS_OF_REVISION_4)
            .map(it ->
                new TraceHeader(model, Protocol.SEED.toString(), it, head.set(), head.violates()))
            .map(it -> options.choose(model, it));
    return StoredTrace.bestFitting(sound, former, it -> fit(it, trace));
  }

  /// Returns how far a model allows a trace, as [StoredTrace#fit] measures it.
  private static int fit(CephBinding chosen, Trace trace) {
    try {
      return StoredTrace.fit(chosen.replay(trace));
    } catch (TraceFormatException _) { // the command reports it, unless other repairs fit better
      return StoredTrace.NO_FIT;
    }
  }
}
