package tern.ceph.codec;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toMap;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Int;
import tern.checker.value.Str;
import tern.checker.value.Tuple;
import tern.checker.value.Value;
import tern.kernel.Assertion;
import tern.kernel.Context;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.MdsMap;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.cache.DirAuth;
import tern.kernel.client.ClientState;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Monitor;
import tern.kernel.exporting.Export;
import tern.kernel.importing.Import;
import tern.kernel.journal.Entry;
import tern.kernel.pinning.RemoteRequests;
import tern.kernel.recovery.Recovery;
import tern.kernel.recovery.SnapTable;
import tern.kernel.session.Call;
import tern.kernel.session.Client;
import tern.kernel.session.Session;
import tern.kernel.session.SessionMap;

/// Registers the kernel's types whose encoding in the spec does not follow from their Java
/// structure.
final class KernelTypes {
  /// The types whose instances are often shared between clusters, so that caching their encodings
  /// pays.
  static final List<Class<?>> COMPONENTS =
      List.of(
          Message.class, MdsMap.class, Mds.class, Monitor.class, ClientState.class, Budget.class);

  private static final Value NO = Value.of(false);
  private static final Value ZERO = Value.of(0);
  private static final Map<String, Value> OPTIONAL_BUDGETS =
      Stream.of(
              "unmounts",
              "blacklists",
              "snapshots",
              "scatters",
              "lookups",
              "mkdirs",
              "repins",
              "lapses")
          .collect(toMap(name -> name, _ -> ZERO));
  private static final Value SYNCED = new Codecs().of(SnapTable.class).encode(SnapTable.SYNCED);

  private KernelTypes() {}

  /// Returns codecs that accept any rank, dirfrag and client.
  static Codecs codecs() {
    return codecs(rank -> rank, dir -> dir, client -> client);
  }

  /// Returns codecs for events, which accept only the ranks, dirfrags and clients in `names`.
  static Codecs eventsAmong(ModelIdentifiers names) {
    return codecs(names::known, names::known, names::known);
  }

  /// Returns codecs for cluster states that reject any rank, dirfrag or client outside `names`. The
  /// placeholders that mean "no rank" and "no dirfrag" are accepted.
  static Codecs clustersAmong(ModelIdentifiers names) {
    return codecs(
        rank -> rank.isSomebody() ? names.known(rank) : rank,
        dir -> dir.equals(Dir.NONE) ? dir : names.known(dir),
        names::known);
  }

  private static Codecs codecs(
      UnaryOperator<Rank> ranks, UnaryOperator<Dir> dirs, UnaryOperator<Client> clients) {
    Function<Value, Rank> rank = value -> ranks.apply(rank(value));
    return new Codecs()
        .optional(
            Recovery.class,
            Map.of(
                "openInos",
                Value.tuple(),
                "rejoinEnded",
                NO,
                "snapTable",
                SYNCED,
                "resolveDone",
                NO,
                "deferred",
                Value.tuple()))
        .optional(Call.SessionOpen.class, Map.of("seq", ZERO))
        .optional(Mds.class, Map.of("discovers", Value.tuple()))
        .optional(Session.class, Map.of("closeDeferred", NO))
        .optional(SessionMap.class, Map.of("blacklist", Value.set()))
        .optional(
            ClientState.class, Map.of("pushes", Value.tuple(), "unmounting", NO, "blacklisted", NO))
        .optional(RemoteRequests.class, Map.of("scatters", Value.tuple()))
        .optional(Budget.class, OPTIONAL_BUDGETS)
        .tag(Message.class, new Codecs.Tagging("type", Class::getSimpleName))
        .tag(Context.class, new Codecs.Tagging("kind", Class::getSimpleName))
        .tag(Entry.class, new Codecs.Tagging("kind", Class::getSimpleName))
        .tag(Call.class, new Codecs.Tagging("type", Class::getSimpleName))
        .tag(Call.FromClient.class, new Codecs.Tagging("type", Class::getSimpleName))
        .tag(Export.class, new Codecs.Tagging("state", KernelTypes::upperCase))
        .tag(Import.class, new Codecs.Tagging("state", KernelTypes::upperCase))
        .put(
            Dir.class,
            Scalars.of(
                Dir.class, d -> new Str(d.path()), v -> dirs.apply(new Dir(Scalars.text(v)))))
        .put(
            Client.class,
            Scalars.of(
                Client.class,
                c -> new Str(c.name()),
                v -> clients.apply(new Client(Scalars.text(v)))))
        .put(Rank.class, Scalars.numbers(Rank.class, Rank::number, rank))
        .put(DirAuth.class, Scalars.of(DirAuth.class, KernelTypes::pair, v -> dirAuth(v, rank)))
        .put(Assertion.class, ASSERTION);
  }

  private static String upperCase(Class<?> type) {
    return type.getSimpleName().toUpperCase(Locale.ROOT);
  }

  static Rank rank(Value value) {
    try {
      return new Rank(Scalars.number(value));
    } catch (IllegalArgumentException e) {
      throw new CodecException(requireNonNull(e.getMessage()));
    }
  }

  private static Value pair(DirAuth auth) {
    return Value.tuple(Int.of(auth.first().number()), Int.of(auth.second().number()));
  }

  private static DirAuth dirAuth(Value value, Function<Value, Rank> rank) {
    if (value instanceof Tuple pair && pair.size() == 2) {
      return new DirAuth(rank.apply(pair.at(1)), rank.apply(pair.at(2)));
    }
    throw new CodecException("not a pair of ranks: " + value);
  }

  /// The codec for a rank's failed assertion. Null, which means that none has failed, is encoded as
  /// the empty string.
  private static final Codec ASSERTION =
      new Codec() {
        private static final Value NONE = new Str("");
        private final Codec names = new EnumCodec(Assertion.class);

        @Override
        public Value encode(@Nullable Object object) {
          return object == null ? NONE : names.encode(object);
        }

        @Override
        public @Nullable Object decode(Value value) {
          return value.equals(NONE) ? null : names.decode(value);
        }
      };
}
