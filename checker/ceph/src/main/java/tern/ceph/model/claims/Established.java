package tern.ceph.model.claims;

import io.vavr.Tuple;
import io.vavr.collection.LinkedHashMap;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.binding.Installation;
import tern.binding.report.PropertyReport;
import tern.binding.report.ResultJson;
import tern.ceph.codec.ModelCodec;
import tern.ceph.model.claims.PropertyStatus.Origin;
import tern.ceph.model.claims.PropertyStatus.Status;
import tern.ceph.model.file.SpecProperties;
import tern.ceph.trace.format.EnabledRepairs;
import tern.ceph.trace.shrink.KernelViolation;
import tern.engine.text.Warning;
import tern.engine.verdict.Skips;
import tern.kernel.cluster.Model;
import tern.kernel.invariant.Guarantee;
import tern.kernel.invariant.Invariants;
import tern.tla.trace.TraceHeader;
import tools.jackson.databind.node.ObjectNode;

/// The claims that a run on a model of Ceph has established. A command starts from [#nothing], adds
/// only what it has checked, and derives its [Summary], JSON and advice from the result.
///
/// @param head selects the model and its options on a command line
/// @param protocol the variant in force, including the repairs and release that the model file sets
/// @param bounds the model's limits; null if the run drew many models
/// @param isSelectable whether `head` selects exactly these bounds, so that advice can name it
/// @param byName every property that the model has
/// @param listed the properties that the model's file names, apart from the kernel's safety
///   properties
/// @param vacuities the conditions of the file's invariants that did not arise
public record Established(
    TraceHeader head,
    EnabledRepairs protocol,
    @Nullable Bounds bounds,
    boolean isSelectable,
    Sides sides,
    LinkedHashMap<String, PropertyStatus> byName,
    List<String> listed,
    List<Vacuity> vacuities) {
  /// The invariant that no assertion fails.
  public static final String NO_ASSERTION = "NoAssertionInv";

  /// The note of a violation that the kernel does not have.
  public static final String SPEC_ONLY = "in the spec only";

  /// The note of a property whose definition in the spec TLC has not evaluated.
  public static final String KERNEL_ONLY = "in the Java code only";

  /// The note of a property that a search has not decided, because a limit has stopped it.
  public static final String BEFORE_LIMIT = "in the states reached before the limit";

  /// Returns the value for a run on the kernel that has left out every property.
  ///
  /// @param liveness the names of the built-in liveness properties
  /// @param own the properties that the model's file adds
  public static Established nothing(
      TraceHeader head, Model model, Set<String> liveness, SpecProperties own) {
    var origins = LinkedHashMap.<String, Origin>empty();
    for (var property : Invariants.mustHold()) {
      origins = origins.put(property.name(), Origin.SAFETY);
    }
    for (var name : liveness) {
      origins = origins.put(name, Origin.LIVENESS);
    }
    for (var it : own.all()) {
      var origin = it.invariant() ? Origin.OWN_INVARIANT : Origin.OWN_PROPERTY;
      origins = origins.containsKey(it.name()) ? origins : origins.put(it.name(), origin);
    }
    var byName =
        origins.map((name, origin) ->
            Tuple.of(name, new PropertyStatus(name, origin, Status.LEFT_OUT, /* note= */ "")));
    return new Established(
        head,
        EnabledRepairs.of(model),
        new Bounds(model),
        /* isSelectable= */ true,
        Sides.KERNEL,
        byName,
        own.all().stream().map(SpecProperties.Named::name).toList(),
        unknownStrings(head, model, own));
  }

  /// Returns the unknown strings of a file's properties, unless an option or an operator has put
  /// them into the model.
  private static List<Vacuity> unknownStrings(TraceHeader head, Model model, SpecProperties own) {
    return own.all().stream()
        .flatMap(named -> named.unknownStrings().stream().map(it -> new Vacuity(named.name(), it)))
        .filter(it ->
            !(head.set() + " " + ModelCodec.topologyAndBounds(model))
                .contains(it.condition().text()))
        .toList();
  }

  /// Groups runs by their variant, in the order of each variant's first run.
  static List<List<Established>> byVariant(List<Established> runs) {
    return runs.stream()
        .map(Established::protocol)
        .distinct()
        .map(variant -> runs.stream().filter(it -> it.protocol().equals(variant)).toList())
        .toList();
  }

  public Established on(Sides examined) {
    return new Established(
        head, protocol, bounds, isSelectable, examined, byName, listed, vacuities);
  }

  public Established withVacuities(List<Vacuity> found) {
    var others =
        vacuities.stream().filter(known -> found.stream().noneMatch(it -> it.covers(known)));
    var all = Stream.concat(found.stream(), others).toList();
    return new Established(head, protocol, bounds, isSelectable, sides, byName, listed, all);
  }

  /// Returns the vacuities of the invariants that were true wherever the run has looked.
  Stream<Vacuity> vacuitiesOfTrueInvariants() {
    return vacuities.stream()
        .filter(it -> isDecided(it) || status(it.invariant()) == Status.SAMPLED);
  }

  boolean isDecided(Vacuity vacuity) {
    return status(vacuity.invariant()).isTrue();
  }

  /// Returns a copy with other bounds, which are null if the run has drawn many models.
  public Established within(@Nullable Bounds other) {
    boolean isSame = isSelectable && Objects.equals(bounds, other);
    return new Established(head, protocol, other, isSame, sides, byName, listed, vacuities);
  }

  /// Returns a copy in which the property `name`, if the model has it, has another status.
  public Established with(String name, Status status, String note) {
    var changed = byName.computeIfPresent(name, (_, it) -> it.with(status, note))._2;
    return new Established(head, protocol, bounds, isSelectable, sides, changed, listed, vacuities);
  }

  /// Returns a copy in which a property is decided. A true one is exempted if the bounds allow a
  /// wait that it ignores.
  public Established deciding(String name, boolean holds) {
    return exemption(name)
        .filter(_ -> holds)
        .map(it -> with(name, Status.EXEMPTED, it))
        .orElseGet(() -> with(name, holds ? Status.HOLDS : Status.VIOLATED, /* note= */ ""));
  }

  /// Returns a clause that names the waits which a property ignores in this model, if there are
  /// any.
  public Optional<String> exemption(String property) {
    return Optional.of(String.join(", and ", exemptWaits(property)))
        .filter(it -> !it.isEmpty())
        .map(it -> "except for " + it);
  }

  List<String> exemptWaits(String property) {
    return bounds == null ? List.of() : bounds.exemptWaits(property);
  }

  /// Returns a copy with the results of an exhaustive search, which a limit may have stopped.
  public Established searched(List<PropertyReport> reports) {
    return sampled(_ -> true, BEFORE_LIMIT).deciding(reports);
  }

  /// Returns a copy with the results of those `reports` that are decided.
  public Established deciding(List<PropertyReport> reports) {
    var result = this;
    for (var report : reports) {
      if (report.decided() && !report.isReach()) {
        result = result.deciding(report.name(), report.holds());
      }
    }
    return result;
  }

  /// Returns a copy in which some of the kernel's safety properties are sampled.
  ///
  /// @param where a phrase that says where they were checked, such as `at every step`
  public Established sampled(Predicate<String> names, String where) {
    var result = this;
    for (var it : properties()) {
      if (it.origin() == Origin.SAFETY && names.test(it.name())) {
        result = result.with(it.name(), Status.SAMPLED, where);
      }
    }
    return result;
  }

  /// Returns a copy in which these invariants of the model's file are sampled.
  public Established sampledOwn(List<String> names, String where) {
    var result = this;
    for (var name : names) {
      result = result.with(name, Status.SAMPLED, where);
    }
    return result;
  }

  /// Returns a copy in which the skipped properties are left out.
  public Established skipping(Skips skips) {
    var result = this;
    for (var name : byName.keySet().filter(skips::covers)) {
      result = result.with(name, Status.LEFT_OUT, /* note= */ "");
    }
    return result;
  }

  /// Returns a doubt for each property of the model's file that was asked about, but left out.
  public List<Warning> doubtsAbout(List<String> asked) {
    return asked.stream()
        .filter(it -> status(it) == Status.LEFT_OUT)
        .map(it ->
            Warning.doubtAbout(
                List.of(it),
                "%s was not checked; check it with %s check %s"
                    .formatted(it, Installation.COMMAND, head.words())))
        .toList();
  }

  /// Returns a copy in which the named properties or assertions are violated.
  public Established violating(Collection<String> names) {
    var result = this;
    for (var name : names) {
      result = result.deciding(violatedBy(name), /* holds= */ false);
    }
    return result;
  }

  /// Returns the property that a named violation breaks, which for an assertion is
  /// `NoAssertionInv`.
  public static String violatedBy(String name) {
    boolean isAbort = KernelViolation.named(name).orElse(null) instanceof KernelViolation.Death;
    return isAbort ? NO_ASSERTION : name;
  }

  /// Returns the guarantee that a named violation breaks, `bookkeeping` for any other built-in
  /// safety property, and otherwise `-`.
  public String brokenBy(String violation) {
    var property = violatedBy(violation);
    boolean isSafety = byName.get(property).exists(it -> it.origin() == Origin.SAFETY);
    return isSafety ? Guarantee.describe(property) : "-";
  }

  public List<PropertyStatus> properties() {
    return byName.values().asJava();
  }

  /// Returns the properties that the model's file adds.
  public Stream<PropertyStatus> own() {
    return properties().stream().filter(PropertyStatus::isOwn);
  }

  /// Returns the note on a property; empty if it has none, or if `name` is no property.
  public String note(String name) {
    return byName.get(name).map(PropertyStatus::note).getOrElse("");
  }

  /// Returns the status of a property; `LEFT_OUT` if `name` is no property of the model.
  public Status status(String name) {
    return byName.get(name).map(PropertyStatus::status).getOrElse(Status.LEFT_OUT);
  }

  /// Whether the run has met a failed assertion. No step follows one, so it hides later violations.
  boolean aborts() {
    return status(NO_ASSERTION) == Status.VIOLATED;
  }

  /// Returns the properties that check a guarantee, or a guarantee that it needs.
  Stream<PropertyStatus> checking(Guarantee guarantee) {
    return guarantee.properties().toJavaStream().map(it -> byName.get(it).get());
  }

  /// Returns the violated properties that speak against a guarantee without being part of it.
  Stream<PropertyStatus> against(Guarantee guarantee) {
    return properties().stream()
        .filter(it -> it.status() == Status.VIOLATED && it.speaksAgainst(guarantee));
  }

  /// Returns the weakest status of a guarantee's properties. The guarantee counts as left out if
  /// the spec differs from the kernel, or if another result speaks against it.
  Status status(Guarantee guarantee) {
    var weakest =
        checking(guarantee)
            .map(PropertyStatus::status)
            .max(Comparator.naturalOrder())
            .orElseThrow();
    boolean inDoubt = sides == Sides.DIFFERENT || against(guarantee).findAny().isPresent();
    return inDoubt && weakest != Status.VIOLATED ? Status.LEFT_OUT : weakest;
  }

  /// Adds this value to a command's result as the field `established`, and returns `result`. Also
  /// lists as `notChecked` the properties of the model's file that were left out.
  public ObjectNode addTo(ObjectNode result) {
    var leftOut = listed.stream().filter(it -> status(it) == Status.LEFT_OUT);
    ResultJson.addIfAny(result, "notChecked", leftOut.toList());
    var json = result.putObject("established").put("protocol", protocol.word());
    var repairs = json.put("reef", protocol.reef()).putArray("repairs");
    protocol.repairs().forEach(it -> repairs.add(it.toString()));
    json.set("bounds", bounds == null ? null : bounds.json());
    var examined = json.putArray("sides").add("kernel");
    if (sides.includeSpec()) {
      examined.add("spec");
    }
    json.put("aborts", status(NO_ASSERTION) == Status.LEFT_OUT ? null : Boolean.valueOf(aborts()));
    var guarantees = json.putObject("guarantees");
    for (var guarantee : Guarantee.values()) {
      guarantees.put(guarantee.toString(), status(guarantee).toString());
    }
    var statuses = json.putObject("properties");
    var notes = json.putObject("notes");
    for (var it : properties()) {
      statuses.put(it.name(), it.status().toString());
      if (!it.note().isEmpty()) {
        notes.put(it.name(), it.note());
      }
    }
    var vacuous = json.putArray("vacuous");
    vacuitiesOfTrueInvariants().forEach(it -> it.addTo(vacuous.addObject(), isDecided(it)));
    return result;
  }
}
