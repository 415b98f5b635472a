package tern.runtime;

import io.vavr.control.Option;
import java.util.ArrayList;
import java.util.List;
import tern.kernel.Mds;
import tern.kernel.Rules;

/// The mutable state that the parts of a [Node] share: the rank's kernel state, and the output
/// collected for the next [Ready].
final class NodeState {
  final Storage storage;
  final SizeAccounting space;
  final List<Ready.Stepped> steps = new ArrayList<>();
  final List<JournalRecord> records = new ArrayList<>();
  final List<Parcel> parcels = new ArrayList<>();
  final List<Report> reports = new ArrayList<>();
  final List<String> warnings = new ArrayList<>();
  private final List<Ready.Answered> answers = new ArrayList<>();

  Rules rules;
  Mds mds;
  Lineage lineage = Lineage.NONE;

  /// The number of this process among those that have opened the rank's journal.
  int life = 1;

  int treeVersion;

  /// Whether the rank takes only the steps that a trace dictates; see [Node#lead].
  boolean isManual;

  /// The reason why the process must end, once there is one.
  Option<String> end = Option.none();

  ExitCause exitCause = ExitCause.OTHER;

  NodeState(Rules rules, Mds mds, Storage storage) {
    this.rules = rules;
    this.mds = mds;
    this.storage = storage;
    space = new SizeAccounting(this);
  }

  String name() {
    return Names.of(mds.rank());
  }

  void answer(Request request, Answer answer) {
    answers.add(new Ready.Answered(request, answer));
  }

  void stop(ExitCause cause, String why) {
    if (end.isEmpty()) {
      end = Option.some(name() + " " + why);
      exitCause = cause;
    }
  }

  Ready ready(Mds before) {
    return new Ready(
        before,
        mds,
        drain(steps),
        drain(records),
        drain(parcels),
        drain(reports),
        drain(answers),
        end,
        drain(warnings));
  }

  private static <T> List<T> drain(List<T> list) {
    var all = List.copyOf(list);
    list.clear();
    return all;
  }
}
