package tern.checker.findings;

import java.util.Arrays;
import java.util.Optional;

/// The parts of Ceph that findings are in, under the names of their classes.
public enum Component {
  Migrator("exports and imports subtrees"),
  MDCache("a rank's cache; resolve and rejoin"),
  MDSRank("a rank's state and its handling of MDS maps", "MDSRankDispatcher"),
  MDSDaemon("a daemon's connections"),
  Server("client sessions and requests"),
  Locker("locks and caps"),
  CDir("dirfrags and their freezing"),
  Journal("replay of a rank's journal", "MDLog|EImportStart|EImportFinish|EExport|ESubtreeMap"),
  Client("the client"),
  MDSMonitor("the monitor's map of ranks");

  private final String sentence;
  private final String classes;

  Component(String sentence) {
    this(sentence, "");
  }

  /// @param classes other names of its classes, as a regular expression
  Component(String sentence, String classes) {
    this.sentence = sentence;
    this.classes = classes;
  }

  /// What it does.
  public String sentence() {
    return sentence;
  }

  /// The component that has a function, which is given as `Class::function`.
  static Optional<Component> of(String function) {
    var name = function.replaceFirst("::.*", "");
    return Arrays.stream(values())
        .filter(it -> it.name().equals(name) || name.matches(it.classes))
        .findFirst();
  }
}
