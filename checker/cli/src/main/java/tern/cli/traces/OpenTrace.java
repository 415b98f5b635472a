package tern.cli.traces;

import java.util.Optional;
import java.util.function.Consumer;
import tern.binding.Binding;
import tern.binding.TraceView;
import tern.binding.report.TraceConclusion;
import tern.engine.text.Plain;
import tern.tla.trace.Trace;
import tern.tla.trace.TraceReplay;

/// A trace that a [TraceOpener] has read from a file.
public sealed interface OpenTrace {
  /// A trace with the model or class that it belongs to.
  record Bound(Trace trace, Binding<?, ?, ?> binding) implements OpenTrace {
    /// Replays the trace, and tells `notes` of any fields of the state that an older trace lacks.
    public TraceReplay.Outcome replay(Consumer<String> notes) {
      var outcome = binding.replay(trace);
      var missing = binding.missingFields(trace, outcome);
      if (!missing.isEmpty()) {
        notes.accept(
            Plain.of(
                "%s was written when the state had fewer fields; not comparing %s"
                    .formatted(trace.file(), String.join(", ", missing))));
      }
      return outcome;
    }

    /// Returns a note on where a correction of the model has cut the trace short, if one has. A
    /// command prints it if the trace goes to a file, or into a format that lacks its ending.
    Optional<String> correctionNote(TraceReplay.Outcome outcome) {
      return outcome instanceof TraceReplay.Divergence cut && cut.correction() != null
          ? Optional.of(Plain.of(TraceConclusion.of(trace, cut).headline()))
          : Optional.empty();
    }
  }

  /// A trace of Ceph's protocol, for which neither the file nor the user names a model.
  record WithoutModel(Trace trace) implements OpenTrace {}

  /// A trace of an unknown spec, which can only be shown as it is recorded.
  record Foreign(TraceView view) implements OpenTrace {}
}
