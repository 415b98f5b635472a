package tern.runtime.local;

import io.vavr.control.Option;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import tern.runtime.Answer;
import tern.runtime.Names;
import tern.runtime.Operation;
import tern.runtime.StopException;
import tern.runtime.wire.Frames;

/// A connection through which a user or administrator sends requests to a local cluster. Not
/// thread-safe.
public final class Caller implements AutoCloseable {
  /// The answer when no process is listening under the given name. The request was not sent.
  public static final Answer NOBODY = new Answer.Refused("nobody listens");

  private record Open(String to, Consumer<Answer> then) {}

  private final Sockets sockets;
  private final Path address;
  private final Map<Long, Open> open = new HashMap<>();
  private final List<Runnable> ended = new ArrayList<>();
  private final Map<Long, Answer> orphans = new HashMap<>();
  private long lastId;

  Caller(Site site) {
    var name = "user-" + UUID.randomUUID();
    address = ListenAddress.file(site.home(), name);
    sockets = new Sockets(site, name, Frames.LIMIT, this::lost);
    sockets.listen();
  }

  /// Sends a request to the process named `to` (see [Names]). A later [#poll] passes the answer to
  /// `then`.
  public void ask(String to, Operation operation, Consumer<Answer> then) {
    long id = ++lastId;
    var early = send(to, id, operation);
    open.put(id, new Open(to, then));
    early.forEach(answer -> end(id, answer));
  }

  /// Sends a request. Returns its answer if no process will give one.
  private Option<Answer> send(String to, long id, Operation operation) {
    if (operation instanceof Operation.Write write && write.isTooLong()) {
      return Option.some(Operation.Write.TOO_LONG);
    }
    if (sockets.isCongested(to)) {
      return Option.some(new Answer.Refused("too many requests are waiting; try again later"));
    }
    return sockets.send(to, Sockets.NO_INCARNATION, new Packet.Asked(id, operation))
        ? Option.when(!sockets.isOpen(to), new Answer.Unknown())
        : Option.some(NOBODY);
  }

  /// Notes the answer for the requests whose connection has ended. Their real answers may still
  /// arrive in the current [#poll].
  private void lost(String peer, boolean connected) {
    open.forEach((id, request) -> {
      if (request.to().equals(peer)) {
        orphans.putIfAbsent(id, connected ? new Answer.Unknown() : NOBODY);
      }
    });
  }

  /// Waits up to `millis` milliseconds for answers, and runs the callbacks of those that have
  /// arrived.
  public void poll(long millis) {
    sockets.poll(
        millis,
        (_, packet) -> {
          if (packet instanceof Packet.Answered(var id, var answer)) {
            end(id, answer);
          }
        });
    orphans.forEach(this::end);
    orphans.clear();
    var all = List.copyOf(ended);
    ended.clear();
    all.forEach(Runnable::run);
  }

  private void end(long id, Answer answer) {
    var request = open.remove(id);
    if (request != null) {
      ended.add(() -> request.then().accept(answer));
    }
  }

  /// Sends a request to the process named `first`, and waits for the answer. Retries while no
  /// process is listening, and follows redirects to the authoritative rank. Returns
  /// [Answer.Unknown] if `patience` runs out.
  public Answer call(String first, Operation operation, Duration patience) {
    long start = System.nanoTime();
    var answers = new ArrayDeque<Answer>();
    var to = first;
    Consumer<Answer> then = answers::add;
    ask(to, operation, then);
    while (System.nanoTime() - start < patience.toNanos()) {
      poll(10);
      var answer = answers.poll();
      if (answer instanceof Answer.Elsewhere(var hint)) {
        to = Names.of(hint);
        ask(to, operation, then);
      } else if (NOBODY.equals(answer)) {
        ask(to, operation, then);
      } else if (answer != null) {
        return answer;
      }
    }
    open.values().removeIf(request -> request.then().equals(then));
    return new Answer.Unknown();
  }

  @Override
  public void close() {
    try (sockets) {
      Files.deleteIfExists(address);
    } catch (IOException e) {
      throw new StopException("cannot delete " + address, e);
    }
  }
}
