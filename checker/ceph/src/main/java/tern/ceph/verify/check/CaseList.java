package tern.ceph.verify.check;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tern.ceph.model.file.Manifest;
import tern.ceph.model.file.Manifest.Entry;
import tern.ceph.model.file.Manifest.Protocol;
import tern.ceph.model.file.Manifest.Size;
import tern.ceph.model.file.ModelFile;
import tern.ceph.trace.format.EnabledRepairs;
import tern.kernel.Repair;
import tern.support.FilesInUse;
import tern.support.UserError;
import tern.tla.trace.TraceHeader;

/// Builds the list of [Case]s to check, from the user's selection and the models listed in
/// `manifest.json`.
public final class CaseList {
  private final Path spec;
  private final Manifest manifest;
  private final Wanted wanted;

  /// The user's selection of cases.
  ///
  /// @param models model names or files; empty to select the manifest's models
  /// @param all whether to select all of the manifest's models instead of its default set
  /// @param large whether to compare large models with the spec, too. If no model is named, this
  ///   selects all large models
  /// @param protocol the protocol; null for `seed` and `sound`, and with `all` also for `reef`
  ///   where the manifest lists it
  /// @param repairs the repairs to add to the protocol
  /// @param set overrides of constants, each as `NAME=VALUE`
  public record Wanted(
      List<String> models,
      boolean all,
      boolean large,
      @Nullable Protocol protocol,
      Collection<Repair> repairs,
      List<String> set) {}

  private CaseList(Path spec, Wanted wanted) {
    this.spec = spec;
    this.manifest = Manifest.read(models().resolve("manifest.json"));
    this.wanted = wanted;
  }

  /// Returns the selected cases, in the order in which the user named the models. If no model is
  /// named, the order is that of `manifest.json`.
  public static List<Case> of(Path spec, Wanted wanted) {
    FilesInUse.reading(spec, ".tla"); // TLC reads them in its own process
    return new CaseList(spec, wanted).cases();
  }

  private Path models() {
    return spec.resolve("models");
  }

  private List<Case> cases() {
    var names =
        wanted.models().isEmpty()
            ? manifest.models().stream().filter(this::isSelected).map(Entry::name).toList()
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

  private boolean isSelected(Entry entry) {
    return wanted.all() || entry.size() == (wanted.large() ? Size.LARGE : Size.DEFAULT);
  }

  private List<Protocol> protocols(@Nullable Entry entry) {
    if (wanted.protocol() != null) {
      return List.of(wanted.protocol());
    }
    if (!wanted.repairs().isEmpty()) {
      return List.of(Protocol.SEED);
    }
    boolean everything = wanted.all() && wanted.models().isEmpty();
    return (everything ? List.of(Protocol.values()) : Protocol.USUAL)
        .stream()
            .filter(protocol -> entry == null || entry.protocols().containsKey(protocol))
            .toList();
  }

  /// Creates the case that checks a model under a protocol.
  ///
  /// @param label the model's name in reports. If two selected files have the same name, it is the
  ///   argument that the user typed.
  private Case make(
      String name, String label, ModelFile file, @Nullable Entry entry, Protocol protocol) {
    var repairs = wanted.repairs().stream().map(Repair::toString).toList();
    var config = file.changed(wanted.set(), protocol, repairs);
    var set = new TreeMap<String, String>();
    wanted.set().forEach(change -> TraceHeader.addChange(set, change));
    var word = name.startsWith("-") ? "./" + name : name;
    var model = file.model(config);
    boolean changed = !wanted.set().isEmpty() || !wanted.repairs().isEmpty();
    var expected = changed || entry == null ? null : entry.protocols().get(protocol);
    return new Case(
        label,
        EnabledRepairs.of(model).word(),
        new TraceHeader(word, protocol.toString(), repairs, set, null),
        protocol == Protocol.SOUND,
        spec,
        config,
        model,
        entry == null || expected == null ? List.of() : entry.reaches(),
        entry != null && entry.size() == Size.LARGE && !wanted.large(),
        file.properties(),
        expected);
  }
}
