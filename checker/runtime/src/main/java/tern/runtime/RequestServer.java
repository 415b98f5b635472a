package tern.runtime;

import io.vavr.control.Option;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
  private static final int MOST_WAITING = 100_000;
  private static final int LONGEST_UPDATE = 1 << 20;

  private final NodeState shared;
  private final JournalQueue journalQueue;
  private final Stepper stepper;
  private final Map<Dir, List<Request>> waiting = new LinkedHashMap<>();
  private final Map<Dir, Integer> writing = new HashMap<>();
  private int waiters;

  RequestServer(NodeState shared, JournalQueue journalQueue, Stepper stepper) {
    this.shared = shared;
    this.journalQueue = journalQueue;
    this.stepper = stepper;
  }

  void add(Request request) {
    if (waiters >= MOST_WAITING) {
      refuse(request, "too many requests are waiting; try again later");
    } else {
      waiters++;
      var d = request.operation() instanceof Operation.InDir in ? in.dir() : Dir.NONE;
      waiting.computeIfAbsent(d, _ -> new ArrayList<>()).add(request);
    }
  }

  /// Picks one directory whose queued requests can be handled now, and handles them all. Returns
  /// false if there is no such directory.
  boolean serve() {
    for (var d : waiting.keySet()) {
      if (d.equals(Dir.NONE) || Access.of(shared.mds, d) != Access.WAIT) {
        var requests = Objects.requireNonNull(waiting.remove(d));
        waiters -= requests.size();
        requests.forEach(this::serve);
        return true;
      }
    }
    return false;
  }

  private void serve(Request request) {
    switch (request.operation()) {
      case Operation.InDir in when !exists(in.dir()) ->
          refuse(request, "there is no directory " + in.dir());
      case Operation.InDir in when Access.of(shared.mds, in.dir()) == Access.ELSEWHERE ->
          shared.answer(request, new Answer.Elsewhere(hint(in.dir())));
      case Operation.Read(var d, var query) ->
          shared.answer(request, shared.storage.read(d, query));
      case Operation.Write(var d, var update) ->
          objection(d, update)
              .orElse(() -> pin(d))
              .peek(why -> refuse(request, why))
              .onEmpty(() -> write(request, d, update));
      case Operation.Wish(Event.AtRank event) when isWish(event) ->
          shared.answer(
              request,
              stepper
                  .take(event)
                  .<Answer>map(guard -> new Answer.Refused("precondition not met: " + guard))
                  .getOrElse(Answer.DONE));
      case Operation.Wish _, Operation.Reshape _ ->
          refuse(request, shared.name() + " does not accept this operation");
    }
  }

  private boolean exists(Dir d) {
    return shared.rules.tree().parent().containsKey(d);
  }

  private boolean isWish(Event.AtRank event) {
    var ranks = Mentions.of(Rank.class, event);
    return event instanceof Event.Environment
        && event.r().equals(shared.mds.rank())
        && ranks.distinct().size() == ranks.size()
        && ranks.forAll(shared.mds.map().state()::containsKey)
        && Mentions.of(Dir.class, event).forAll(this::exists);
  }

  private Option<String> objection(Dir d, Bytes update) {
    if (update.size() > LONGEST_UPDATE) {
      return Option.some("an update must not exceed 1 MiB");
    }
    return shared.mds.readonly()
        ? Option.some(shared.name() + " is read-only")
        : shared.storage.objection(d, update);
  }

  private Option<String> pin(Dir d) {
    return shared.mds.clientPins().contains(d)
        ? Option.none()
        : stepper.take(new Event.AuthPin(shared.mds.rank(), d));
  }

  private void write(Request request, Dir d, Bytes update) {
    writing.merge(d, 1, Integer::sum);
    journalQueue.submit(
        new JournalRecord.Update(d, update),
        () -> {
          writing.merge(d, -1, Integer::sum);
          writing.remove(d, 0);
          shared.answer(request, Answer.DONE);
        });
  }

  private void refuse(Request request, String why) {
    shared.answer(request, new Answer.Refused(why));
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
  /// did. If `any` is false, this considers only the pins that a freeze is waiting for.
  boolean unpin(boolean any) {
    var m = shared.mds;
    return m.clientPins()
        .exists(d ->
            !writing.containsKey(d)
                && (any || m.dirfrag(d).inFreeze())
                && stepper.takes(new Event.AuthUnpin(m.rank(), d)));
  }
}
