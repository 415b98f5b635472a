package tern.checker.tlc;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import tern.checker.engine.Internal;
import tern.checker.engine.Warning;
import tern.checker.tlc.wire.Doubt;
import tern.checker.tlc.wire.KnownBugSite;
import tern.checker.value.ByteReader;

/// The doubts about a loaded spec, which every command and test reports. The list grows while TLC
/// evaluates the spec. This class is thread-safe.
@Internal
public final class SpecDoubts {
  private final TlcJar jar;
  private final Set<KnownBugSite> sites = new LinkedHashSet<>();
  private final Set<Doubt> others = new LinkedHashSet<>();

  public SpecDoubts(TlcJar jar) {
    this.jar = jar;
  }

  /// Adds the doubts that a child JVM has sent.
  synchronized void read(ByteReader in) {
    sites.addAll(KnownBugSite.read(in));
    others.addAll(Doubt.read(in));
  }

  /// Adds the doubts of another run of the same TLC on the same spec.
  public void addAll(SpecDoubts other) {
    var moreSites = other.sites();
    var more = other.others();
    synchronized (this) {
      sites.addAll(moreSites);
      others.addAll(more);
    }
  }

  /// Adds sentences about the values of constants.
  public synchronized void add(List<String> sentences) {
    sentences.forEach(it -> others.add(new Doubt(Doubt.Kind.CONSTANT, /* subject= */ "", it)));
  }

  private synchronized List<KnownBugSite> sites() {
    return List.copyOf(sites);
  }

  /// Returns the constructs of the spec on which this TLC has known bugs.
  public List<TlcWarning> knownBugs() {
    return BugProbes.warnings(jar, sites());
  }

  /// Returns the doubts other than the [#knownBugs], which some reports list on their own.
  public synchronized List<Doubt> others() {
    return List.copyOf(others);
  }

  /// Returns a warning for each doubt. It also matters after a violation, which may be false.
  public List<Warning> warnings() {
    return Stream.concat(
            knownBugs().stream().map(TlcWarning::toString), others().stream().map(Doubt::text))
        .map(it -> Warning.note(it).lasting())
        .toList();
  }
}
