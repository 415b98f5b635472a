package tern.ceph.model.invariants;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tern.binding.Installation;
import tern.ceph.model.file.RootModule;
import tern.ceph.model.file.SpecProperties;
import tern.ceph.model.file.SpecProperties.Named;
import tern.ceph.trace.shrink.KernelViolation;
import tern.engine.liveness.QuiescenceResult;
import tern.engine.text.Warning;
import tern.support.Cleanup;
import tern.support.UserError;
import tern.tla.config.Config;
import tern.tla.tlc.SpecService;
import tern.tla.tlc.TlcException;
import tern.tla.tlc.TlcJar;
import tern.tla.wire.ExportRequest;
import tern.tla.wire.PropertyShape;

/// The evaluator and the TLC that decide a user's invariants for one command. TLC starts when it is
/// first needed, and starts again if the command turns to another model. Thread-safe within one
/// model.
public final class InvariantEvaluator implements AutoCloseable {
  private final Consumer<String> notes;
  private final Set<String> printed = new HashSet<>();
  private final Map<Key, EvaluatedInvariants> evaluated = new LinkedHashMap<>();
  private @Nullable Running running;

  private record Key(SpecProperties properties, Config config) {}

  private record Running(SpecProperties properties, Config config, SpecService service) {}

  /// Creates an evaluator that has not started TLC.
  ///
  /// @param notes prints a line for the user
  public InvariantEvaluator(Consumer<String> notes) {
    this.notes = notes;
  }

  /// Returns a TLC that has loaded these invariants with these constants.
  ///
  /// @throws UserError if TLC cannot load them
  synchronized SpecService service(SpecProperties properties, Config config) {
    if (running == null
        || !running.service().isRunning()
        || !running.properties().equals(properties)
        || !running.config().equals(config)) {
      close();
      running = new Running(properties, config, start(properties, config));
    }
    return running.service();
  }

  /// Returns Tern's evaluator for these invariants with these constants.
  synchronized EvaluatedInvariants evaluated(SpecProperties properties, Config config) {
    return evaluated.computeIfAbsent(
        new Key(properties, config),
        _ -> {
          var request =
              new ExportRequest(
                  properties.invariantNames(),
                  List.copyOf(properties.ownModules(Installation.spec())),
                  /* properties= */ List.of(),
                  /* symmetry= */ "",
                  /* view= */ "");
          var spec = service(properties, config).resolved(request);
          return new EvaluatedInvariants(spec, () -> service(properties, config));
        });
  }

  /// Returns the names of the temporal properties that have a conjunct about safety.
  public static List<String> safetyProperties(SpecProperties properties, Config config) {
    try (var service = start(properties, config)) {
      return service.shapes(properties.temporalNames()).stream()
          .filter(it -> it.hasSafety() || it.hasOtherSafety())
          .map(PropertyShape::name)
          .toList();
    }
  }

  private static SpecService start(SpecProperties properties, Config config) {
    properties.invariants().forEach(InvariantEvaluator::requireDistinctName);
    // TLC need not prepare the spec's actions.
    var definitions =
        config.definitions() + "TernInit == mds = mds\nTernStutter == UNCHANGED vars\n";
    var root = RootModule.of(Installation.spec(), properties.module(), definitions);
    var text =
        config
            .over(new Config.Behaviours.InitNext("TernInit", "TernStutter"))
            .checking(properties.invariantNames(), List.of())
            .text();
    var standIn =
        root.narrow(Installation.spec(), properties.module(), text + "\n" + properties.names());
    try {
      return SpecService.openForFewRequests(TlcJar.bundled(), root.with(text));
    } catch (TlcException _) {
      Cleanup.delete(standIn); // the error may be due to a module that it leaves out
    }
    try {
      return SpecService.openForFewRequests(TlcJar.bundled(), root.with(text));
    } catch (TlcException e) {
      var words = List.of(e.fault().message().split("\\W+"));
      var named = properties.invariants().stream().filter(it -> words.contains(it.name()));
      var place = named.map(Named::place).filter(_ -> e.fault().spots().isEmpty()).findFirst();
      throw new UserError(place.orElse("TLC") + ": " + e.fault(), e);
    }
  }

  /// Refuses a name that the spec leaves free, but under which Tern reports something else.
  private static void requireDistinctName(Named invariant) {
    var name = invariant.name();
    if (name.equals(QuiescenceResult.PROPERTY) || KernelViolation.named(name).isPresent()) {
      throw new UserError(
          "%s: %s is also the name of a built-in property or assertion; choose another name"
              .formatted(invariant.place(), name));
    }
  }

  /// Has TLC recompute a sample of the evaluator's answers, and returns the doubts so far.
  public List<Warning> doubts() {
    var doubts = new ArrayList<Warning>();
    for (var invariants : allEvaluated()) {
      invariants.review().ifPresent(it -> doubts.add(it.doubt()));
    }
    doubts.addAll(doubtsOfTlc());
    return doubts;
  }

  private synchronized List<EvaluatedInvariants> allEvaluated() {
    return List.copyOf(evaluated.values());
  }

  private synchronized List<Warning> doubtsOfTlc() {
    return running == null
        ? List.of()
        : running.service().remarks().warnings().stream().filter(Warning::isDoubt).toList();
  }

  /// Prints a line, unless it has been printed before.
  public synchronized void noteOnce(String line) {
    if (printed.add(line)) {
      notes.accept(line);
    }
  }

  @Override
  public synchronized void close() {
    if (running != null) {
      running.service().close();
      running = null;
    }
  }
}
