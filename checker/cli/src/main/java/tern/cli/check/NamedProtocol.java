package tern.cli.check;

import java.util.EnumSet;
import java.util.List;
import java.util.SortedMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tern.ceph.model.file.Manifest.Protocol;
import tern.ceph.model.file.Repairs;
import tern.ceph.trace.format.EnabledRepairs;
import tern.kernel.Repair;
import tern.support.Suggestions;
import tern.support.UserError;
import tern.tla.trace.TraceHeader;

/// A variant of the protocol, written as one command-line word. `seed` has no repairs and `sound`
/// has all; `seed+MatchCancel` adds one repair, and `sound-MatchCancel` removes one. A bare repair
/// name means `seed` with that repair. `reef` takes repairs as `seed` does, and `all` stands for
/// every repair, as in `reef+all`.
///
/// @param repairs the repairs that are switched on
/// @param reef whether the repairs apply to Ceph Reef instead of Nautilus
record NamedProtocol(EnumSet<Repair> repairs, boolean reef) {
  static final String GRAMMAR =
      "seed, sound or reef, optionally with repairs added or removed, as in seed+MatchCancel, sound-MatchCancel or reef+all";

  private static final Pattern PART = Pattern.compile("(?<sign>[+-]?)(?<name>[^+-]*)");

  static NamedProtocol parse(String text) {
    var repairs = EnumSet.noneOf(Repair.class);
    boolean reef = false;
    var matcher = PART.matcher(text);
    while (matcher.find() && (matcher.end() > matcher.start() || text.isEmpty())) {
      var name = matcher.group("name").strip();
      boolean first = matcher.start() == 0;
      if (first && isWordFor(Protocol.SEED, name)) {
        continue;
      }
      boolean meansAllRepairs =
          first ? isWordFor(Protocol.SOUND, name) : matcher.group().equalsIgnoreCase("+all");
      if (first && isWordFor(Protocol.REEF, name)) {
        reef = true;
      } else if (meansAllRepairs) {
        repairs.addAll(EnumSet.allOf(Repair.class));
      } else {
        var repair = Repairs.find(name).orElseThrow(() -> unknown(text, name));
        boolean off = matcher.group("sign").equals("-");
        boolean changed = off ? repairs.remove(repair) : repairs.add(repair);
        if (!changed) {
          throw new UserError(
              "%s: %s is already switched %s".formatted(text, repair, off ? "off" : "on"));
        }
      }
    }
    return new NamedProtocol(repairs, reef);
  }

  private static boolean isWordFor(Protocol protocol, String word) {
    return word.equalsIgnoreCase(protocol.toString());
  }

  private static UserError unknown(String text, String name) {
    var known = Stream.concat(Stream.of("seed", "sound", "reef"), Repairs.NAMES.stream()).toList();
    return new UserError(
        "%s: %s is neither a variant nor a repair%s; expected %s"
            .formatted(
                text,
                name.isEmpty() ? "\"\"" : name,
                Suggestions.suggestion(name, known),
                GRAMMAR));
  }

  /// Returns a trace header that selects this protocol variant. The header names no model, and
  /// overrides the model constants that are given in `set`.
  TraceHeader head(SortedMap<String, String> set) {
    var protocol = Protocol.of(new EnabledRepairs(repairs, reef));
    var names =
        protocol == Protocol.SOUND
            ? List.<String>of()
            : repairs.stream().map(Repair::toString).toList();
    return new TraceHeader(null, protocol.toString(), names, set, null);
  }
}
