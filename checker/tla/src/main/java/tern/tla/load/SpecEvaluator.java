package tern.tla.load;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Value;
import tern.support.UserError;
import tern.tla.config.ConfigFile;
import tern.tla.formula.ResolvedSpec;
import tern.tla.syntax.Declaration;
import tern.tla.syntax.Declaration.Kind;
import tern.tla.syntax.ParsedSpec;
import tern.tla.tlc.FailingParts;
import tern.tla.tlc.NamedStep;
import tern.tla.tlc.Progress;
import tern.tla.tlc.SpecRemarks;
import tern.tla.tlc.SpecService;
import tern.tla.tlc.SpecStep;
import tern.tla.tlc.TlcException;
import tern.tla.tlc.TlcJar;
import tern.tla.tlc.TlcOptions;
import tern.tla.tlc.TlcRun;
import tern.tla.tlc.TlcSpec;
import tern.tla.wire.ExportRequest;
import tern.tla.wire.PropertyShape;

/// A user's spec with its configuration, evaluated state by state. TLC starts with the first
/// question, and again with the first one after [#close].
public final class SpecEvaluator implements AutoCloseable {
  private final Path module;
  private volatile ConfigFile config;
  private final List<Path> library;
  private final TlcJar tlc;
  private final FailingParts failingParts = new FailingParts(this::service);
  private @Nullable Running running;

  /// The remarks of all runs of TLC so far; null before the first.
  private @Nullable SpecRemarks remarks;

  private @Nullable List<PropertyShape> shapes;

  /// Whether the spec has been [#resolved] for Tern's evaluator, which leaves TLC little to do.
  private volatile boolean isResolved;

  private record Running(TlcInput input, SpecService service) {}

  public SpecEvaluator(Path module, ConfigFile config, List<Path> library, TlcJar tlc) {
    ConfigFiles.requireBehaviour(config);
    this.module = module;
    this.config = config;
    this.library = library;
    this.tlc = tlc;
  }

  /// Prepares the spec whose root module is in the file `module`.
  ///
  /// @param config the `.cfg` file; null for the one beside the module
  /// @param library the directories and jars that hold further modules
  public static SpecEvaluator of(
      Path module, @Nullable Path config, List<Path> library, TlcJar tlc) {
    var _ = new TlcSpec(module, "", library); // throws if one of the files is missing
    var file = config == null ? ConfigFiles.beside(module) : config;
    if (config == null && !Files.exists(file)) {
      throw new UserError(
          "%s has no configuration: write %s, with SPECIFICATION Spec and the constants, or name another file with --config"
              .formatted(module.getFileName(), file));
    }
    return new SpecEvaluator(module, ConfigFiles.read(file), library, tlc);
  }

  /// Prepares a spec whose configuration is given as text.
  public static SpecEvaluator of(TlcSpec spec, TlcJar tlc) {
    var config = new ConfigFile(line -> "the configuration", spec.config());
    return new SpecEvaluator(spec.module(), config, spec.library(), tlc);
  }

  /// Returns this spec with other values for some constants of its configuration.
  public SpecEvaluator with(Map<String, String> constants) {
    var changed = config;
    for (var it : constants.entrySet()) {
      changed = changed.with(it.getKey(), it.getValue());
    }
    return new SpecEvaluator(module, changed, library, tlc);
  }

  /// Changes to a configuration that differs only in these values, if possible without starting TLC
  /// again.
  public synchronized void change(ConfigFile other, Map<String, Value> constants) {
    config = other;
    shapes = null;
    if (running != null) {
      try {
        running.service().setConstants(constants);
      } catch (TlcException _) {
        close(); // the next start reports the fault or the doubt, as a first one would
      }
    }
  }

  public Path module() {
    return module;
  }

  public TlcJar tlc() {
    return tlc;
  }

  /// Reads the declarations of the spec's modules.
  public ParsedSpec parsed() {
    return new ParsedSpec(module, library);
  }

  public ConfigFile config() {
    return config;
  }

  /// Returns the names of the configuration's invariants.
  public List<String> invariants() {
    return config.names(ConfigFile.INVARIANTS);
  }

  /// Returns the names of the configuration's state constraints.
  public List<String> constraints() {
    return config.names(Set.of("CONSTRAINT", "CONSTRAINTS"));
  }

  /// Returns the names of the spec's constants, and of its operators without parameters.
  public List<String> parameterless() {
    var parsed = parsed();
    return Stream.of(Kind.CONSTANT, Kind.OPERATOR)
        .flatMap(kind -> parsed.visible(kind).stream())
        .filter(it -> !it.parameters())
        .map(Declaration::name)
        .toList();
  }

  /// Returns the names of the configuration's temporal properties.
  public List<String> properties() {
    return config.names(ConfigFile.PROPERTIES).stream().distinct().toList();
  }

  /// Returns the shape of each of the [#properties].
  public synchronized List<PropertyShape> shapes() {
    if (shapes == null) {
      shapes = properties().isEmpty() ? List.of() : service().shapes(properties());
    }
    return shapes;
  }

  /// Returns the names of the [#properties] that a single state or step can violate.
  public List<String> safetyProperties() {
    return shapes().stream().filter(PropertyShape::hasSafety).map(PropertyShape::name).toList();
  }

  /// Returns the [#safetyProperties] that a step violates, or without `from` an initial state.
  public List<String> violatedBy(@Nullable Value from, Value to) {
    var names = safetyProperties();
    return names.isEmpty() ? names : service().violatedBy(names, from, to);
  }

  /// Returns the spec's formulas, for Tern's own evaluator. Empty for any TLC but the bundled one,
  /// which then evaluates everything.
  ///
  /// @param furtherNames the constants and operators that are wanted besides the invariants and the
  ///   constraints
  public Optional<ResolvedSpec> resolved(List<String> furtherNames) {
    if (!tlc.isBundledVersion()) {
      return Optional.empty();
    }
    isResolved = true;
    var names = Stream.of(invariants(), constraints(), furtherNames).flatMap(List::stream).toList();
    var request =
        new ExportRequest(
            names,
            /* probedModules= */ List.of(),
            properties(),
            nameOf("SYMMETRY"),
            nameOf("VIEW"));
    return Optional.of(service().resolved(request));
  }

  /// Returns the name that follows a keyword of the configuration; empty if there is none.
  private String nameOf(String keyword) {
    return config.names(Set.of(keyword)).stream().findFirst().orElse("");
  }

  /// Starts a run of TLC that checks these temporal properties, and nothing else. It must end
  /// before [#close].
  synchronized TlcRun check(List<String> properties, Consumer<Progress> listener) {
    var others =
        config
            .without(ConfigFile.IGNORED)
            .without(ConfigFile.CHECKS)
            .without(ConfigFile.CHECK_DEADLOCK);
    var checked = others.plus("PROPERTIES " + String.join(" ", properties));
    var spec = running().input().spec(checked);
    return TlcRun.start(tlc, spec, TlcOptions.workers(1), listener);
  }

  /// Returns the distinct initial states that satisfy each `CONSTRAINT`.
  public List<Value> starts() {
    var constraints = constraints();
    return service().initialStates().stream()
        .distinct()
        .filter(state ->
            constraints.isEmpty()
                || !service().values(constraints, state).contains(Value.of(false)))
        .toList();
  }

  /// Returns the steps from a state, including those that a constraint cuts off.
  public List<SpecStep> steps(Value state) {
    return service().submitDetailed(List.of(state)).await().getFirst();
  }

  /// Returns each way of taking one of the [#steps], under its name.
  public List<NamedStep> namedSteps(Value state) {
    return service().namedSteps(List.of(state)).getFirst();
  }

  /// Returns the remarks on the spec, including those that any evaluation so far has raised.
  public synchronized SpecRemarks remarks() {
    if (remarks == null) {
      var first = service().remarks();
      remarks = SpecRemarks.of(tlc);
      remarks.addAll(first);
      remarks.add(constantDoubts());
    } else if (running != null) {
      remarks.addAll(running.service().remarks());
    }
    return remarks;
  }

  /// Returns the sentences of those [#remarks] that concern the constants, without starting TLC.
  public List<String> constantDoubts() {
    return ConfigFiles.doubts(config, module, library);
  }

  /// Returns the [failing part][FailingParts#find] of an invariant.
  public Optional<String> failingPart(String invariant, Value state) {
    var line = failingParts.find(invariant, state);
    closeIfEnded();
    return line;
  }

  /// Whether TLC has started, and has not ended since.
  public synchronized boolean isRunning() {
    return running != null && running.service().isRunning();
  }

  /// Lets the next question start TLC again, if it has ended.
  private synchronized void closeIfEnded() {
    if (!isRunning()) {
      close();
    }
  }

  /// Returns the running TLC.
  public SpecService service() {
    return running().service();
  }

  private synchronized Running running() {
    if (running == null) {
      var input = new TlcInput(module, library, tlc);
      try {
        var spec = input.spec(config.without(ConfigFile.IGNORED));
        var service =
            isResolved ? SpecService.openForFewRequests(tlc, spec) : SpecService.open(tlc, spec, 1);
        var values = new ValueModules(config);
        service.rewordFaults(it -> new VersionAdvice(module, tlc).addTo(values.translate(it)));
        running = new Running(input, service);
      } catch (TlcException e) {
        throw ParseAdvice.addTo(e, module, config, tlc);
      } finally {
        if (running == null) {
          input.close();
        }
      }
    }
    return running;
  }

  @Override
  public synchronized void close() {
    if (running != null) {
      var _ = remarks(); // keeps them
      running.service().close();
      running.input().close();
      running = null;
    }
  }
}
