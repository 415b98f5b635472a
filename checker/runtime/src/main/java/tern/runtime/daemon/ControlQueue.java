package tern.runtime.daemon;

import io.vavr.control.Option;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tern.kernel.Dir;
import tern.runtime.Answer;
import tern.runtime.Operation;
import tern.runtime.Request;
import tern.runtime.Requests;
import tern.runtime.wire.Wire;

/// A filter that queues the control commands ([ControlCommand]s) among incoming requests, and
/// passes the other requests on. A command travels as a read of [Dir#NONE]: see
/// [ControlCommand#operation].
final class ControlQueue implements Requests {
  private final Requests requests;
  private final Queue<Request> commands = new ArrayDeque<>();

  ControlQueue(Requests requests) {
    this.requests = requests;
  }

  @Override
  public @Nullable Request receive() {
    var request = requests.receive();
    while (request != null
        && request.operation() instanceof Operation.Read read
        && read.dir().equals(Dir.NONE)) {
      commands.add(request);
      request = requests.receive();
    }
    return request;
  }

  @Override
  public void answer(Request request, Answer answer) {
    requests.answer(request, answer);
  }

  /// Executes and answers all queued commands.
  ///
  /// @param act executes one command; returns empty on success, or else the reason for refusing it
  /// @param status returns the answer to a command that has succeeded
  void obey(
      Function<ControlCommand, Option<String>> act,
      Function<ControlCommand, ProcessStatus> status) {
    while (!commands.isEmpty()) {
      var request = commands.remove();
      var command = Wire.read(ControlCommand.class, ((Operation.Read) request.operation()).query());
      answer(
          request,
          act.apply(command)
              .<Answer>map(Answer.Refused::new)
              .getOrElse(() -> status.apply(command).answer()));
    }
  }
}
