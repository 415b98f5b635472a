package tern.tla.tlc;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import tern.checker.value.ByteReader;
import tern.engine.Internal;
import tern.engine.text.Doubt;
import tern.engine.text.Warning;
import tern.tla.wire.Remark;

/// The remarks on a loaded spec, which every command and test reports. The list grows while TLC
/// evaluates the spec. This class is thread-safe.
@Internal
public final class SpecRemarks {
  private final Set<Remark> remarks = new LinkedHashSet<>();

  /// Returns an instance that has only a remark on the jar, unless that is the bundled one.
  public static SpecRemarks of(TlcJar jar) {
    var result = new SpecRemarks();
    if (!jar.isBundledVersion()) {
      var text =
          "TLC %s from %s ran as it is, without Tern's repairs"
              .formatted(jar.version(), jar.path().getFileName());
      result.remarks.add(new Remark(Remark.Kind.OTHER_TLC, /* subject= */ "", text));
    }
    return result;
  }

  /// Adds the remarks that a child JVM has sent.
  synchronized void read(ByteReader in) {
    remarks.addAll(Remark.read(in));
  }

  /// Adds the remarks of another run of TLC on the same spec.
  public void addAll(SpecRemarks other) {
    var more = other.all();
    synchronized (this) {
      remarks.addAll(more);
    }
  }

  /// Adds sentences about the values of constants.
  public synchronized void add(List<String> sentences) {
    sentences.forEach(it -> remarks.add(new Remark(Remark.Kind.CONSTANT, /* subject= */ "", it)));
  }

  public synchronized List<Remark> all() {
    return List.copyOf(remarks);
  }

  /// Returns the texts of the remarks of some kinds.
  public List<String> texts(Remark.Kind... kinds) {
    return all().stream()
        .filter(it -> List.of(kinds).contains(it.kind()))
        .map(Remark::text)
        .toList();
  }

  /// Returns the remarks as the doubts and notes of a claim about all behaviours.
  public List<Warning> warnings() {
    return all().stream().map(SpecRemarks::warning).map(Warning::lasting).toList();
  }

  /// Returns the remarks as the doubts and notes of a claim about the behaviours that were seen,
  /// which is true even if TLC has drawn their steps at random.
  public List<Warning> warningsOfSample() {
    var drawn = texts(Remark.Kind.RANDOM_STEP, Remark.Kind.RANDOM_START);
    return warnings().stream().map(it -> drawn.contains(it.text()) ? it.asNote() : it).toList();
  }

  private static Warning warning(Remark remark) {
    return switch (remark.kind()) {
      case RANDOM_STEP, RANDOM_START, RANDOM_VALUE -> Warning.doubt(Doubt.RANDOM, remark.text());
      case PLACEHOLDER -> Warning.doubt(Doubt.OVERRIDE, remark.text());
      case ASSUMPTION -> Warning.doubt(Doubt.ASSUMPTION, remark.text());
      case FIXED_CHOICE,
          DROPPED_OVERRIDE,
          CONSTRAINED_LIVENESS,
          STATE_PROPERTY,
          NO_ACTION,
          CONSTANT,
          OTHER_TLC,
          TLC_WARNING ->
          Warning.note(remark.text());
    };
  }
}
