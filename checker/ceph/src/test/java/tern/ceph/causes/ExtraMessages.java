package tern.ceph.causes;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import tern.ceph.codec.JavaType;
import tern.ceph.codec.KernelReflection;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.cache.DirAuth;
import tern.kernel.cluster.Model;

/// Draws the extra messages of a rerun: old ones, which some walk has sent to the same rank, and
/// random ones of any type.
final class ExtraMessages {
  private static final List<Class<?>> TYPES = KernelReflection.alternatives(Message.class);

  private final Model model;
  private final List<Dir> dirs;
  private final SplittableRandom random;

  /// The old messages, by receiver and type. Each type is drawn equally often.
  private final Map<Rank, Map<Class<?>, List<Sent>>> old = new HashMap<>();

  record Sent(Rank from, Message message) {}

  ExtraMessages(Model model, SplittableRandom random) {
    this.model = model;
    this.dirs = model.shape().parent().keySet().toJavaList();
    this.random = random;
  }

  void remember(Rank from, Rank to, Message message) {
    old.computeIfAbsent(to, _ -> new LinkedHashMap<>())
        .computeIfAbsent(message.getClass(), _ -> new ArrayList<>())
        .add(new Sent(from, message));
  }

  /// Draws a message with stamps that the rank accepts. Is empty if the draw is not [#isPossible].
  Optional<Sent> draw(Mds m) {
    var sent = old.getOrDefault(m.rank(), Map.of());
    var drawn =
        sent.isEmpty() || random.nextBoolean()
            ? new Sent(rank(), (Message) value(JavaType.of(any(TYPES))))
            : any(any(List.copyOf(sent.values())));
    int sender = m.map().incarnationOf(drawn.from);
    return Optional.of(new Sent(drawn.from, drawn.message.stamped(0, sender, m.incarnation())))
        .filter(it -> isPossible(m, it));
  }

  /// Excludes the messages that the proof assumes away. No rank sends data that contradict their
  /// own bounds, by the rule `Extent`. A rejoin follows its receiver's resolve, and so the end of
  /// that rank's imports; the walks themselves check `Settled` for the other rejoins.
  private boolean isPossible(Mds m, Sent sent) {
    return !sent.from.equals(m.rank())
        && switch (sent.message) {
          case Message.MExportDir data ->
              Frame.lists(model.rules().tree(), data, TreeSet.ofAll(data.replicas().keySet()));
          case Message.MMDSCacheRejoin _ -> m.recovery().rejoinSent().contains(sent.from);
          default -> true;
        };
  }

  private Object value(JavaType type) {
    var raw = type.raw();
    if (raw == TreeSet.class || raw == TreeMap.class) {
      var entries = entries(type.arguments().getFirst(), type.arguments().getLast());
      return raw == TreeMap.class ? entries : entries.keySet();
    } else if (raw == int.class || raw == Integer.class) {
      return random.nextInt(4);
    } else if (raw == boolean.class) {
      return random.nextBoolean();
    } else if (raw == Dir.class) {
      return any(dirs);
    } else if (raw == Rank.class) {
      return rank();
    } else if (raw == DirAuth.class && random.nextBoolean()) {
      return DirAuth.sole(rank());
    }
    var parts = Records.parts(raw);
    return parts
        .constructor()
        .apply(parts.components().stream().map(it -> value(it.type())).toArray());
  }

  /// Draws up to two entries. A map by client stays empty, since caps do not concern ownership.
  private TreeMap<?, ?> entries(JavaType keys, JavaType values) {
    var byDir = TreeMap.<Dir, Object>empty();
    var byRank = TreeMap.<Rank, Object>empty();
    for (int i = random.nextInt(3); i > 0; i--) {
      if (keys.raw() == Dir.class) {
        byDir = byDir.put(any(dirs), value(values));
      } else if (keys.raw() == Rank.class) {
        byRank = byRank.put(rank(), value(values));
      }
    }
    return keys.raw() == Dir.class ? byDir : byRank;
  }

  private Rank rank() {
    return new Rank(random.nextInt(model.shape().ranks()));
  }

  private <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
