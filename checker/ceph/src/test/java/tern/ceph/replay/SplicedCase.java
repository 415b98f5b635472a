package tern.ceph.replay;

import io.vavr.collection.Vector;
import java.util.List;
import java.util.Optional;
import tern.ceph.codec.ClusterCodec;
import tern.ceph.replay.Splicer.Splice;
import tern.checker.value.Diff;
import tern.engine.text.Text;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;

/// A reached step, with some parts of its state replaced.
///
/// @param state the result of applying the `splices` to `reached`
record SplicedCase(
    ReplayModel model,
    Cluster reached,
    Event event,
    Extent extent,
    Vector<Splice> splices,
    Cluster state) {
  /// The things that a case compares, besides its step.
  enum Extent {
    STEP,
    /// Every property of the state and of the step.
    PROPERTIES,
    /// All steps that either side enables.
    ENABLED_STEPS
  }

  enum Result {
    COMPARED,
    EXCLUDED,
    NOT_EVALUABLE
  }

  SplicedCase(ReplayModel model, Cluster reached, Event event, Extent extent) {
    this(model, reached, event, extent, Vector.empty(), reached);
  }

  /// Returns this case with a further splice, unless that does not apply to its state.
  SplicedCase with(Splice splice) {
    try {
      var next = (Cluster) splice.applyTo(state);
      boolean keepsRanks = next.mds().forAll(it -> it._2.rank().equals(it._1));
      return keepsRanks
          ? new SplicedCase(model, reached, event, extent, splices.append(splice), next)
          : this;
    } catch (RuntimeException _) {
      return this;
    }
  }

  boolean isWellFormed() {
    return Assumption.brokenIn(model.kernel(), state).isEmpty();
  }

  /// Compares spec and kernel.
  ///
  /// @throws AssertionError with the fewest splices under which they differ
  Result compare(ClusterCodec codec) {
    if (!isWellFormed()) {
      return Result.EXCLUDED;
    }
    var mismatch = mismatch(codec);
    if (mismatch.filter(it -> it.isEvaluated).isPresent()) {
      throw new AssertionError(shrunk(codec).report(codec));
    }
    return mismatch.isEmpty() ? Result.COMPARED : Result.NOT_EVALUABLE;
  }

  private Optional<Mismatch> mismatch(ClusterCodec codec) {
    var path = new ReplayPath("a spliced state", model, List.of(), ReplayPath.Kind.LENIENT);
    var sides = new SideBySide(path, state, codec);
    try {
      switch (extent) {
        case STEP -> sides.take(event);
        case PROPERTIES -> {
          sides.compareProperties();
          sides.take(event);
          sides.compareStepProperties();
        }
        case ENABLED_STEPS -> sides.compareSuccessors();
      }
      return Optional.empty();
    } catch (Mismatch e) {
      return Optional.of(e);
    }
  }

  /// Tries the subsets of the splices by size. Most differences need one or two.
  private SplicedCase shrunk(ClusterCodec codec) {
    var start = new SplicedCase(model, reached, event, extent);
    return splices
        .combinations()
        .iterator()
        .map(some -> some.foldLeft(start, SplicedCase::with))
        .find(it -> it.isWellFormed() && it.mismatch(codec).filter(e -> e.isEvaluated).isPresent())
        .getOrElse(this);
  }

  private String report(ClusterCodec codec) {
    var text = new StringBuilder(String.valueOf(mismatch(codec).orElseThrow().getMessage()));
    text.append(
        "\nThe state may be unreachable. It is a reached state with %s (reached vs spliced):"
            .formatted(Text.count(splices.size(), "replaced part")));
    Diff.between(codec.encode(reached), codec.encode(state))
        .forEach(it -> text.append("\n  " + it));
    return text
        + "\nThe model, whose repairs may also have been replaced: "
        + String.join(" ", model.assignments());
  }
}
