package tern.ceph.findings;

import io.vavr.collection.Vector;
import java.util.Arrays;
import java.util.Optional;

/// The component of Ceph that contains a bug ([Finding]), named after its main C++ class.
public enum Component {
  Migrator("exports and imports subtrees"),
  MDCache("a rank's cache; resolve and rejoin", "MDSCacheObject"),
  MDSRank("a rank's state and its handling of MDS maps", "MDSRankDispatcher"),
  MDSDaemon("a daemon's connections"),
  Server("client sessions and requests"),
  Locker("locks and caps", "SimpleLock"),
  CDir("dirfrags and their freezing"),
  Journal("replay of a rank's journal", "MDLog|EImportStart|EImportFinish|EExport|ESubtreeMap"),
  Client("the client"),
  MDSMonitor("the monitor's map of ranks");

  private final String sentence;
  private final String classes;

  Component(String sentence) {
    this(sentence, "");
  }

  /// Creates a component that consists of several C++ classes.
  ///
  /// @param sentence a short description of the component
  /// @param classes a regular expression that matches the names of its C++ classes, apart from the
  ///   class that it is named after
  Component(String sentence, String classes) {
    this.sentence = sentence;
    this.classes = classes;
  }

  /// Returns a short description of the component.
  public String sentence() {
    return sentence;
  }

  /// Returns the component that contains a function, which is given as `Class::function`.
  static Optional<Component> of(String function) {
    var name = function.replaceFirst("::.*", "");
    return Arrays.stream(values())
        .filter(it -> it.name().equals(name) || name.matches(it.classes))
        .findFirst();
  }

  static String unknown(String function) {
    return "%s belongs to no known component; valid names: %s"
        .formatted(function, Vector.of(values()).mkString(", "));
  }
}
