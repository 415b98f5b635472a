package tern.checker.check;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tern.checker.model.Manifest;
import tern.checker.model.Manifest.Entry;
import tern.checker.model.Manifest.Protocol;
import tern.checker.model.Manifest.Size;
import tern.checker.model.ModelFile;
import tern.checker.model.Repairs;
import tern.kernel.Repair;
import tern.tla.FilesInUse;
import tern.tla.UserError;
import tern.tla.trace.TraceHead;
import tern.words.format.InForce;

/// Makes cases from what the user asks for and what the manifest knows.
public final class CaseList {
  private final Path spec;
  private final Manifest manifest;
  private final Wanted wanted;

  /// What the user asks for.
  ///
  /// @param models by name or as files; none for those of the manifest
  /// @param all whether the manifest's large models, too
  /// @param protocol null for all that the manifest has
  /// @param repairs repairs beyond the protocol's
  /// @param set other values for constants, `NAME=VALUE`
  public record Wanted(
      List<String> models,
      boolean all,
      @Nullable Protocol protocol,
      Collection<Repair> repairs,
      List<String> set) {}

  private CaseList(Path spec, Wanted wanted) {
    this.spec = spec;
    this.manifest = Manifest.read(models().resolve("manifest.json"));
    this.wanted = wanted;
  }

  /// The cases, in the order of the manifest or of the names given.
  public static List<Case> of(Path spec, Wanted wanted) {
    FilesInUse.reading(spec, ".tla"); // TLC does, in a process of its own
    return new CaseList(spec, wanted).cases();
  }

  private Path models() {
    return spec.resolve("models");
  }

  private List<Case> cases() {
    var names =
        wanted.models().isEmpty()
            ? manifest.models().stream()
                .filter(entry -> entry.size() == Size.DEFAULT || wanted.all())
                .map(Entry::name)
                .toList()
            : wanted.models();
    if (names.isEmpty()) {
      throw new UserError(
          models().resolve("manifest.json") + ": the manifest lists no model to check");
    }
    var cases = new ArrayList<Case>();
    var files = new LinkedHashMap<String, ModelFile>();
    names.forEach(name -> files.computeIfAbsent(name, _ -> ModelFile.find(models(), name)));
    for (var name : names) {
      var file = Objects.requireNonNull(files.get(name));
      var entry = manifest.entry(name).orElse(null);
      boolean alone =
          files.values().stream()
              .allMatch(it -> it.path().equals(file.path()) || !it.name().equals(file.name()));
      var label = alone ? file.name() : name;
      protocols(entry).forEach(protocol -> cases.add(make(name, label, file, entry, protocol)));
    }
    return cases;
  }

  private List<Protocol> protocols(@Nullable Entry entry) {
    if (wanted.protocol() != null) {
      return List.of(wanted.protocol());
    }
    if (!wanted.repairs().isEmpty()) {
      return List.of(Protocol.SEED);
    }
    return Arrays.stream(Protocol.values())
        .filter(protocol -> entry == null || entry.protocols().containsKey(protocol))
        .toList();
  }

  /// @param label what the model is called: as it was named where two files are called alike
  private Case make(
      String name, String label, ModelFile file, @Nullable Entry entry, Protocol protocol) {
    var repairs = wanted.repairs().stream().map(Repair::toString).toList();
    var config = file.changed(wanted.set(), protocol == Protocol.SOUND ? Repairs.NAMES : repairs);
    var set = new TreeMap<String, String>();
    wanted.set().forEach(change -> TraceHead.addChange(set, change));
    var word = name.startsWith("-") ? "./" + name : name;
    var model = file.model(config);
    boolean changed = !wanted.set().isEmpty() || !wanted.repairs().isEmpty();
    return new Case(
        label,
        InForce.of(model.repairs()).word(),
        new TraceHead(word, protocol.toString(), repairs, set, null).words(),
        protocol == Protocol.SOUND,
        spec,
        config,
        model,
        changed || entry == null ? List.of() : entry.reaches(),
        entry != null && entry.size() == Size.LARGE,
        file.properties(),
        changed || entry == null ? null : entry.protocols().get(protocol));
  }
}
