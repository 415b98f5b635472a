package tern.runtime;

import io.vavr.control.Option;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Rank;
import tern.kernel.cache.Authority;
import tern.runtime.wire.Bytes;

/// Serves users' requests at a rank. A write holds an auth pin, which keeps its directory from
/// being frozen for a migration. All writes to a directory share one pin, because the kernel has
/// only one client auth pin per directory. Once the writes are durable, the pin is released at the
/// next tick, or earlier if a freeze is waiting for it.
final class RequestServer {
  private static final int MAX_WAITING = 100_000;

  /// The size up to which a request is accepted however many bytes of other requests are waiting.
  private static final int MAX_SMALL_BYTES = 256;

  /// The number of bytes of answers after which a [Ready] takes no further request.
  private static final int MAX_BATCH_BYTES = 4 << 20;

  private final NodeState shared;
  private final JournalQueue journalQueue;
  private final Stepper stepper;

  /// The requests that wait to be served, by directory. Those that name none are under `Dir.NONE`.
  private final Map<Dir, Queue<Request>> waiting = new LinkedHashMap<>();

  /// The number of writes to each directory that are not durable yet.
  private final Map<Dir, Integer> pendingWrites = new HashMap<>();

  /// The number of requests that have not been answered yet.
  private int unanswered;

  /// The size of those requests.
  private long unansweredBytes;

  /// The size of the answers in the current [Ready].
  private long answeredBytes;

  RequestServer(NodeState shared, JournalQueue journalQueue, Stepper stepper) {
    this.shared = shared;
    this.journalQueue = journalQueue;
    this.stepper = stepper;
  }

  void add(Request request) {
    boolean crowded =
        unanswered >= MAX_WAITING
            || (size(request) > MAX_SMALL_BYTES && unansweredBytes > shared.space.capacity() / 2);
    unanswered++;
    unansweredBytes += size(request);
    if (request.operation() instanceof Operation.Write write && write.isTooLong()) {
      answer(request, Operation.Write.TOO_LONG);
    } else if (crowded) {
      refuse(request, "too many requests are waiting; try again later");
    } else {
      var d = request.operation() instanceof Operation.InDir in ? in.dir() : Dir.NONE;
      waiting.computeIfAbsent(d, _ -> new ArrayDeque<>()).add(request);
    }
  }

  private static int size(Request request) {
    return switch (request.operation()) {
      case Operation.Write write -> write.update().size();
      case Operation.Read read -> read.query().size();
      case Operation.Wish _, Operation.Reshape _ -> 0;
    };
  }

  /// Picks one directory whose oldest request can be handled now, and handles its requests until
  /// one must wait. Returns false if there is no such directory.
  boolean tryServe() {
    var found =
        waiting.entrySet().stream().filter(it -> canServe(it.getValue().element())).findFirst();
    if (found.isEmpty()) {
      return false;
    }
    var d = found.get().getKey();
    var requests = Objects.requireNonNull(waiting.remove(d));
    do {
      serve(requests.remove());
    } while (!requests.isEmpty() && canServe(requests.element()));
    if (!requests.isEmpty()) {
      waiting.put(d, requests);
    }
    return true;
  }

  private boolean canServe(Request request) {
    if (!(request.operation() instanceof Operation.InDir in) || in.dir().equals(Dir.NONE)) {
      return true;
    }
    return switch (Access.of(shared.mds, in.dir())) {
      case WAIT -> false;
      case ELSEWHERE -> true;
      case HERE ->
          in instanceof Operation.Write
              ? !shared.storage.isBehind()
              : answeredBytes < MAX_BATCH_BYTES;
    };
  }

  /// Ends the answers of one [Ready]. Returns whether reads may be waiting for the next one.
  boolean endBatch() {
    boolean isFull = answeredBytes >= MAX_BATCH_BYTES;
    answeredBytes = 0;
    return isFull;
  }

  private void serve(Request request) {
    switch (request.operation()) {
      case Operation.InDir in when !exists(in.dir()) ->
          refuse(request, "there is no directory " + in.dir());
      case Operation.InDir in when Access.of(shared.mds, in.dir()) == Access.ELSEWHERE ->
          answer(request, new Answer.Elsewhere(hint(in.dir())));
      case Operation.Read(var d, var query) -> answer(request, shared.storage.read(d, query));
      case Operation.Write(var d, var update) -> serveWrite(request, d, update);
      case Operation.Wish(Event.AtRank event) when isRequestable(event) ->
          answer(
              request,
              stepper
                  .take(event)
                  .<Answer>map(guard -> new Answer.Refused("precondition not met: " + guard))
                  .getOrElse(Answer.DONE));
      case Operation.Wish _, Operation.Reshape _ ->
          refuse(request, shared.name() + " does not accept this operation");
    }
  }

  private void serveWrite(Request request, Dir d, Bytes update) {
    var refusal = objection(d, update);
    if (refusal.isEmpty() && !shared.mds.clientPins().contains(d)) {
      refusal = stepper.take(new Event.AuthPin(shared.mds.rank(), d));
    }
    if (refusal.isDefined()) {
      refuse(request, refusal.get());
    } else {
      write(request, d, update);
    }
  }

  private boolean exists(Dir d) {
    return shared.rules.tree().parent().containsKey(d);
  }

  /// Whether a user may ask for an event: it is an optional action of this rank, consumes no
  /// message or map, and names only existing directories and distinct, existing ranks.
  private boolean isRequestable(Event.AtRank event) {
    var ranks = NestedValues.of(Rank.class, event);
    return event instanceof Event.Environment
        && !(event instanceof Event.Delivery || event instanceof Event.Seeing)
        && event.r().equals(shared.mds.rank())
        && ranks.distinct().size() == ranks.size()
        && ranks.forAll(shared.mds.map().state()::containsKey)
        && NestedValues.of(Dir.class, event).forAll(this::exists);
  }

  /// Returns the reason to refuse an update, if there is one.
  private Option<String> objection(Dir d, Bytes update) {
    return shared.mds.readonly()
        ? Option.some(shared.name() + " is read-only")
        : shared.storage.objection(d, update).orElse(() -> lackOfSpace(d, update));
  }

  private Option<String> lackOfSpace(Dir d, Bytes update) {
    return Option.when(
        !shared.space.fits(shared.storage.growth(d, update)),
        () ->
            String.format(
                Locale.ROOT,
                "%s is full: it may hold %,d bytes; export a directory, raise Storage.capacity (for FileStorage, -Xmx), or let Storage.growth return 0 for a deletion",
                shared.name(),
                shared.space.capacity()));
  }

  private void write(Request request, Dir d, Bytes update) {
    pendingWrites.merge(d, 1, Integer::sum);
    journalQueue.submit(
        new JournalRecord.Update(d, update),
        () -> {
          pendingWrites.computeIfPresent(d, (_, count) -> count > 1 ? count - 1 : null);
          answer(request, Answer.DONE);
        });
  }

  private void answer(Request request, Answer answer) {
    unanswered--;
    unansweredBytes -= size(request);
    answeredBytes += answer instanceof Answer.Done(var result) ? result.size() : 0;
    shared.answer(request, answer);
  }

  private void refuse(Request request, String why) {
    answer(request, new Answer.Refused(why));
  }

  /// Returns the rank to which a request for directory `d` is redirected. This is the authority of
  /// `d` if `d` is in this rank's cache, and otherwise the authority of its nearest cached
  /// ancestor.
  private Rank hint(Dir d) {
    var tree = shared.rules.tree();
    return tree.path(d)
        .findLast(shared.mds::holds)
        .map(held -> Authority.authorityOf(tree, shared.mds, held).first())
        .filter(Rank::isSomebody)
        .getOrElse(Rank.ROOT);
  }

  /// Releases one auth pin that is no longer needed by any pending write, and returns whether it
  /// did.
  ///
  /// @param evenIfUnawaited whether to release a pin although no freeze is waiting for it
  boolean tryUnpin(boolean evenIfUnawaited) {
    var m = shared.mds;
    return m.clientPins()
        .exists(d ->
            !pendingWrites.containsKey(d)
                && (evenIfUnawaited || m.dirfrag(d).inFreeze())
                && stepper.tryTake(new Event.AuthUnpin(m.rank(), d)));
  }
}
