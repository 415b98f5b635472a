package tern.ceph.trace.correction;

import io.vavr.collection.Vector;
import io.vavr.control.Option;
import java.util.Optional;
import java.util.function.Predicate;
import tern.ceph.codec.EventCodec;
import tern.kernel.Event;
import tern.kernel.cluster.Model;
import tern.tla.trace.TraceHeader;
import tern.tla.trace.ValuePath;

/// The corrections that one trace predates, and that may therefore be the cause of its failure.
///
/// @param model the trace's model
/// @param revision the revision of the model for which the trace was written
public record Corrections(Model model, int revision) {
  /// Returns the corrections of a trace of unknown age, which may predate all of them.
  public static Corrections all(Model model) {
    return new Corrections(model, TraceHeader.NO_REVISION);
  }

  /// Returns the corrections that remain if the trace has these steps.
  public Corrections after(Iterable<? extends Event> steps) {
    var actions = Vector.ofAll(steps).map(EventCodec::name);
    return givenUseOf(names -> names.exists(actions::contains));
  }

  /// Returns the corrections that remain if the trace begins with this behaviour.
  public Corrections after(ValuePath behaviour) {
    var calls = Vector.ofAll(behaviour.moves()).flatMap(it -> Option.of(it.call()));
    return givenUseOf(names -> calls.exists(it -> names.contains(it.action())));
  }

  /// Returns the corrections that remain, since a trace that uses a field or an action cannot
  /// predate the revision that has added it.
  ///
  /// @param usesAny tests whether the trace uses one of the names
  Corrections givenUseOf(Predicate<Vector<String>> usesAny) {
    var known = Correction.after(revision).filter(it -> usesAny.test(it.footprint.additions()));
    return new Corrections(model, known.map(it -> it.revision).max().getOrElse(revision));
  }

  /// Returns the fields and actions that the corrections have added.
  Vector<String> additions() {
    return Correction.after(revision).flatMap(it -> it.footprint.additions());
  }

  /// Names the corrections that can forbid or change a step of the model, if there are any.
  ///
  /// @param failure what is wrong with the trace, as the beginning of a sentence
  public Optional<Attribution> explain(String failure) {
    return explain(failure, /* missing= */ "");
  }

  /// Also names the corrections that change a property whose violation is `missing`.
  public Optional<Attribution> explain(String failure, String missing) {
    var candidates =
        Correction.after(revision)
            .filter(it ->
                it.footprint.models().test(model) || it.footprint.properties().contains(missing));
    return candidates.isEmpty()
        ? Optional.empty()
        : Optional.of(new Attribution(failure, candidates));
  }
}
