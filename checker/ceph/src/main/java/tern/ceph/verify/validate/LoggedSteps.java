package tern.ceph.verify.validate;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tern.ceph.codec.CodecException;
import tern.ceph.codec.EventCodec;
import tern.ceph.codec.ModelIdentifiers;
import tern.ceph.codec.PartialCodec;
import tern.ceph.codec.PartialState;
import tern.ceph.trace.format.TraceFile;
import tern.checker.tlc.ActionCall;
import tern.kernel.Event;
import tern.kernel.cluster.Model;
import tern.tla.trace.LogReader;
import tern.tla.trace.NamedCall;
import tern.tla.trace.TraceFormatException;

/// Decodes the lines of a log for one model.
final class LoggedSteps {
  private static final int MAX_CACHED = 10_000;

  private final LogReader log;
  private final String file;
  private final EventCodec events;
  private final PartialCodec states;
  private final Map<NamedCall, Optional<Event>> decoded = new HashMap<>();

  LoggedSteps(Model model, LogReader log) {
    var names = ModelIdentifiers.of(model.shape());
    this.log = log;
    this.file = log.header().file();
    this.events = EventCodec.among(names);
    this.states = new PartialCodec(names, log.ignored());
  }

  /// Returns the next step, or null at the end of the log. Throws [TraceFormatException] if the
  /// line names something that the model lacks.
  @Nullable LoggedStep next() {
    var line = log.next();
    if (line == null) {
      return null;
    }
    if (decoded.size() > MAX_CACHED) {
      decoded.clear();
    }
    var call = line.call();
    var event =
        call == null ? null : decoded.computeIfAbsent(call, _ -> event(line, call)).orElse(null);
    try {
      var state = line.state() == null ? PartialState.ANY : states.decode(line.state());
      return new LoggedStep(line.number(), call, event, state);
    } catch (CodecException e) {
      throw new TraceFormatException(file, line.number(), String.valueOf(e.getMessage()));
    }
  }

  private Optional<Event> event(LogReader.Line line, NamedCall call) {
    TraceFile.requireAction(file, line.number(), call);
    try {
      call.parameters().forEach((name, value) -> events.check(call.action(), name, value));
      return call.action().equals(NamedCall.INIT)
              || call.parameters().size() < events.parameters(call.action()).size()
          ? Optional.empty()
          : Optional.of(
              events.decode(
                  new ActionCall(call.action(), List.copyOf(call.parameters().values()))));
    } catch (CodecException e) {
      throw new TraceFormatException(file, line.number(), call.action() + ": " + e.getMessage());
    }
  }
}
