package tern.ceph.fuzz;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import tern.ceph.trace.describe.Actions;
import tern.checker.explore.Member;
import tern.engine.system.Outline;
import tern.kernel.Event;
import tern.kernel.Input;
import tern.tla.trace.NamedCall;

/// The features by which the fuzzer decides that a cluster state is new: the state of each rank,
/// the phase of each export and import, and the types of the messages in flight. Thread-safe.
final class ClusterOutline {
  private final Map<String, Event> events = new ConcurrentHashMap<>();

  Outline<Member, Input, Event> outline() {
    return new Outline<>(
        ClusterOutline::node,
        ClusterOutline::detail,
        ClusterOutline::message,
        event -> call(event).toString());
  }

  /// Converts the step names in `schedule` back to events. Names that [#call] has not registered
  /// are skipped.
  List<Event> events(List<String> schedule) {
    return schedule.stream().flatMap(name -> Stream.ofNullable(events.get(name))).toList();
  }

  /// Converts an event to the action call that names it in the fuzzer's schedules. Also remembers
  /// the event, so that [#events] can convert the name back.
  synchronized NamedCall call(Event event) {
    var call = Actions.call(event);
    events.put(call.toString(), event);
    return call;
  }

  private static String node(Member member) {
    if (!(member instanceof Member.AtRank(var m, _, _, _, _))) {
      return "";
    }
    var text = new StringBuilder(m.halted() ? "halted" : m.state().name());
    m.exports()
        .forEach((d, it) -> text.append(" exports ").append(d).append(type(it)).append(it.peer()));
    m.imports().forEach((d, it) -> text.append(" imports ").append(d).append(type(it)));
    return text.toString();
  }

  /// Returns a detailed summary of a rank's state: which rank it believes to be the authority of
  /// each dirfrag, its waiting callbacks, and the progress of its recovery.
  private static String detail(Member member) {
    if (!(member instanceof Member.AtRank(var m, _, _, _, _))) {
      return "";
    }
    var text = new StringBuilder(node(member));
    m.cache().forEach((d, it) -> text.append(d).append(it.dirAuth()).append(it.replicas().size()));
    m.waiting().forEach(it -> text.append(it.on()));
    var recovery = m.recovery();
    return text.append(
            List.of(
                m.ambiguousImports().size(),
                m.delayedExpires().size(),
                recovery.resolvesPending(),
                recovery.rejoinsPending(),
                recovery.resolveGather().size(),
                recovery.rejoinGather().size(),
                recovery.rejoinSent().size(),
                recovery.rejoinAckGather().size()))
        .toString();
  }

  private static String message(Input input) {
    return switch (input) {
      case Input.Mail(var message) -> type(message);
      case Input.Said(var call) -> type(call);
      default -> type(input);
    };
  }

  private static String type(Object value) {
    return value.getClass().getSimpleName();
  }
}
