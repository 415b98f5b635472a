package tern.cli.check;

import static java.util.stream.Collectors.joining;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import tern.binding.Binding;
import tern.binding.Installation;
import tern.ceph.CephBinding;
import tern.ceph.codec.ModelCodec;
import tern.ceph.model.file.Manifest.Protocol;
import tern.ceph.model.file.ModelPath;
import tern.checker.explore.Code;
import tern.cli.command.ModelOptions;
import tern.support.Excerpt;
import tern.support.UserError;
import tern.tla.trace.TraceHeader;

/// The model of a checkpoint, rebuilt from the metadata that the checkpoint stores.
///
/// @param chosen the model
/// @param current whether this version of Tern can reuse the saved states; if not, the exploration
///   must start again
record SavedModel(CephBinding chosen, boolean current) {
  private static final String CODE = "code";
  private static final String CONSTANTS = "constants";
  private static final String INVARIANT = "invariant ";
  private static final String MODEL = "model";
  private static final String PROTOCOL = "protocol";
  private static final String REPAIRS = "repairs";
  private static final String SET = "set";
  private static final String SKIPS = "skips";

  /// Returns the metadata to store in a checkpoint. It identifies the model `chosen` and the code
  /// of the running version of Tern.
  ///
  /// @param path the checkpoint file
  /// @param skips the [words][SkipOption#words] of `--skip`, which decide what is asked of a state
  static SortedMap<String, String> identity(Binding<?, ?, ?> chosen, Path path, String skips) {
    var head = ModelPath.stored(chosen.head(), path);
    var identity = new TreeMap<String, String>();
    identity.put(CODE, Code.hash());
    identity.put(CONSTANTS, lines(chosen.checkpointing().orElseThrow().constants()));
    identity.put(MODEL, String.valueOf(head.model()));
    identity.put(PROTOCOL, String.valueOf(head.protocol()));
    identity.put(REPAIRS, String.join("\n", head.repairs()));
    identity.put(SET, lines(head.set()));
    if (!skips.isEmpty()) {
      identity.put(SKIPS, skips);
    }
    if (chosen instanceof CephBinding ceph) {
      identity.putAll(invariants(ceph));
    }
    return identity;
  }

  /// Returns an entry of the metadata for each invariant that the model's file adds.
  private static SortedMap<String, String> invariants(CephBinding ceph) {
    var entries = new TreeMap<String, String>();
    var texts = ceph.file().properties().invariantTexts(Installation.spec());
    texts.forEach((name, text) -> entries.put(INVARIANT + name, text));
    return entries;
  }

  private static String lines(Map<String, ?> map) {
    return map.entrySet().stream()
        .map(entry -> entry.getKey() + "=" + entry.getValue())
        .collect(joining("\n"));
  }

  private static SortedMap<String, String> map(String lines) {
    var map = new TreeMap<String, String>();
    for (var line : list(lines)) {
      int equals = line.indexOf('=');
      map.put(line.substring(0, equals), line.substring(equals + 1));
    }
    return map;
  }

  private static List<String> list(String lines) {
    return lines.isEmpty() ? List.of() : Arrays.asList(lines.split("\n", -1));
  }

  /// Returns the model that was being explored when a checkpoint was saved. Throws a [UserError] if
  /// the model's constants or invariants now differ from the saved ones, because of the command
  /// line or an edit to the model file.
  ///
  /// @param name the model named on the command line; empty if there is none
  /// @param path the checkpoint file
  /// @param saved the checkpoint's metadata
  static SavedModel choose(
      ModelOptions models, String name, Path path, String skips, SortedMap<String, String> saved) {
    var head =
        new TraceHeader(
            saved.get(MODEL),
            saved.get(PROTOCOL),
            list(saved.getOrDefault(REPAIRS, "")),
            map(saved.getOrDefault(SET, "")),
            null);
    var chosen =
        models.choose(
            name.isEmpty() ? models.resolve(String.valueOf(head.model()), path) : name, head);
    var before = map(lines(ModelCodec.DEFAULTS)); // for bounds that are newer than the checkpoint
    before.putAll(map(saved.getOrDefault(CONSTANTS, "")));
    var now = map(lines(chosen.config().constants()));
    boolean current = Code.hash().equals(saved.get(CODE)) && before.equals(now);
    if (isSound(head) && isSound(chosen.head())) {
      now.remove("Repairs"); // `sound` means all repairs, and a release may add some
    }
    requireSame(path, before, now);
    if (current) {
      requireSameInvariants(path, saved, invariants(chosen));
      requireSameSkips(path, saved.getOrDefault(SKIPS, ""), skips);
    }
    return new SavedModel(chosen, current);
  }

  private static void requireSameSkips(Path path, String saved, String now) {
    if (!saved.equals(now)) {
      throw new UserError(
          "%s belongs to a search of other properties; resume it %s, or start a new search"
              .formatted(path, saved.isEmpty() ? "without --skip" : "with" + saved));
    }
  }

  private static void requireSameInvariants(
      Path path, SortedMap<String, String> saved, SortedMap<String, String> now) {
    var keys = new TreeSet<>(now.keySet());
    saved.keySet().stream().filter(it -> it.startsWith(INVARIANT)).forEach(keys::add);
    for (var key : keys) {
      var before = saved.get(key);
      if (!Objects.equals(before, now.get(key))) {
        var change = now.containsKey(key) ? "has changed" : "has been removed";
        throw new UserError(
            "%s belongs to a different model: the %s %s; restore the model's files, or start a new search"
                .formatted(path, key, before == null ? "has been added" : change));
      }
    }
  }

  private static boolean isSound(TraceHeader head) {
    return Protocol.SOUND.toString().equals(head.protocol());
  }

  private static void requireSame(
      Path path, SortedMap<String, String> saved, SortedMap<String, String> now) {
    for (var constant : now.entrySet()) {
      var before = saved.get(constant.getKey());
      if (!constant.getValue().equals(before)) {
        throw new UserError(
            "%s belongs to a different model: %s is %s in the checkpoint, not %s; resume with the original model and options"
                .formatted(
                    path,
                    constant.getKey(),
                    Excerpt.of(String.valueOf(before)),
                    Excerpt.of(constant.getValue())));
      }
    }
  }
}
