package tern.checker.explore;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import java.util.List;
import tern.ceph.codec.EventCodec;
import tern.ceph.codec.TypeCodec;
import tern.checker.tlc.ActionCall;
import tern.checker.value.Str;
import tern.checker.value.Tuple;
import tern.checker.value.Value;
import tern.checker.value.ValueDecoder;
import tern.checker.value.ValueEncoder;
import tern.engine.system.Encoding;
import tern.kernel.Event;
import tern.kernel.Input;
import tern.kernel.Mds;
import tern.kernel.MdsMap;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.client.ClientState;
import tern.kernel.cluster.Instance;
import tern.kernel.cluster.Monitor;
import tern.kernel.session.Call;
import tern.kernel.session.Client;

/// Encodes the nodes, messages and events of a [ClusterSystem] as bytes, for checkpoints. Each is
/// stored as a tag for its kind, followed by its TLA+ value.
public final class ClusterEncoding implements Encoding<Member, Input, Event> {
  private static final String RANK = "rank";
  private static final String MONITOR = "monitor";
  private static final String NOTHING = "nothing";
  private static final String CLIENT = "client";
  private static final String SAID = "said";
  private static final String MAIL = "mail";
  private static final String MAP = "map";

  private final TypeCodec<Mds> rankStates = new TypeCodec<>(Mds.class);
  private final TypeCodec<MdsMap.State> statuses = new TypeCodec<>(MdsMap.State.class);
  private final TypeCodec<Rank> rankIds = new TypeCodec<>(Rank.class);
  private final TypeCodec<Instance> incarnations = new TypeCodec<>(Instance.class);
  private final TypeCodec<Integer> counts = new TypeCodec<>(Integer.class);
  private final TypeCodec<Monitor> monitors = new TypeCodec<>(Monitor.class);
  private final TypeCodec<Message> messages = new TypeCodec<>(Message.class);
  private final TypeCodec<MdsMap> maps = new TypeCodec<>(MdsMap.class);
  private final TypeCodec<Client> clientIds = new TypeCodec<>(Client.class);
  private final TypeCodec<ClientState> clientStates = new TypeCodec<>(ClientState.class);
  private final TypeCodec<Call> calls = new TypeCodec<>(Call.class);
  private final EventCodec events = new EventCodec();

  /// A TLA+ value with a tag that identifies its kind.
  private record Tagged(String tag, Value value) {
    byte[] toBytes() {
      return ValueEncoder.encode(Value.tuple(Value.of(tag), value));
    }

    static Tagged of(byte[] bytes) {
      if (ValueDecoder.decode(bytes) instanceof Tuple pair
          && pair.size() == 2
          && pair.at(1) instanceof Str tag) {
        return new Tagged(tag.text(), pair.at(2));
      }
      throw new IllegalArgumentException("expected a pair of a tag and a value");
    }

    /// Returns an element of the value, which must be a tuple. As in TLA+, the first is number 1.
    Value at(int place) {
      if (value instanceof Tuple parts) {
        return parts.at(place);
      }
      throw new IllegalArgumentException("expected a tuple");
    }

    IllegalArgumentException unknownTag() {
      return new IllegalArgumentException("unknown tag: " + tag);
    }
  }

  @Override
  public byte[] ofNode(Member value) {
    return switch (value) {
      case Member.AtRank(var m, var standing, var gone, var blacklisted, var unaware) ->
          new Tagged(
                  RANK,
                  Value.tuple(
                      rankStates.encode(m),
                      statuses.encode(standing),
                      encodeSet(gone, clientIds),
                      encodeSet(blacklisted, clientIds),
                      encodeSet(unaware, clientIds)))
              .toBytes();
      case Member.AtClient at ->
          new Tagged(
                  CLIENT,
                  Value.tuple(
                      clientIds.encode(at.client()),
                      clientStates.encode(at.state()),
                      encodeMap(at.called(), counts),
                      encodeSet(at.down(), rankIds),
                      encodeSet(at.stopped(), rankIds),
                      encodeMap(at.unread(), counts)))
              .toBytes();
      case Member.AtMonitor(var m, var instances, var behind) ->
          new Tagged(
                  MONITOR,
                  Value.tuple(
                      monitors.encode(m),
                      encodeMap(instances, incarnations),
                      encodeSet(behind, rankIds)))
              .toBytes();
    };
  }

  @Override
  public Member node(byte[] bytes) {
    var tagged = Tagged.of(bytes);
    return switch (tagged.tag) {
      case RANK ->
          new Member.AtRank(
              rankStates.decode(tagged.at(1)),
              statuses.decode(tagged.at(2)),
              decodeSet(tagged.at(3), clientIds),
              decodeSet(tagged.at(4), clientIds),
              decodeSet(tagged.at(5), clientIds));
      case CLIENT ->
          new Member.AtClient(
              clientIds.decode(tagged.at(1)),
              clientStates.decode(tagged.at(2)),
              decodeMap(tagged.at(3), counts),
              decodeSet(tagged.at(4), rankIds),
              decodeSet(tagged.at(5), rankIds),
              decodeMap(tagged.at(6), counts));
      case MONITOR ->
          new Member.AtMonitor(
              monitors.decode(tagged.at(1)),
              decodeMap(tagged.at(2), incarnations),
              decodeSet(tagged.at(3), rankIds));
      default -> throw tagged.unknownTag();
    };
  }

  private static <T> Value encodeSet(TreeSet<T> set, TypeCodec<T> codec) {
    return Value.tuple(set.toVector().map(codec::encode).asJava());
  }

  private static <T extends Comparable<T>> TreeSet<T> decodeSet(Value value, TypeCodec<T> codec) {
    return TreeSet.ofAll(elements(value).stream().map(codec::decode).toList());
  }

  private static List<Value> elements(Value value) {
    return value instanceof Tuple tuple ? tuple.elements() : List.of();
  }

  private <V> Value encodeMap(TreeMap<Rank, V> map, TypeCodec<V> values) {
    return Value.tuple(
        map.iterator((r, value) -> Value.tuple(rankIds.encode(r), values.encode(value)))
            .toJavaList());
  }

  private <V> TreeMap<Rank, V> decodeMap(Value value, TypeCodec<V> values) {
    TreeMap<Rank, V> map = TreeMap.empty();
    for (var part : elements(value)) {
      if (part instanceof Tuple pair) {
        map = map.put(rankIds.decode(pair.at(1)), values.decode(pair.at(2)));
      }
    }
    return map;
  }

  @Override
  public byte[] ofMessage(Input message) {
    return switch (message) {
      case Input.Nothing _, Input.Standing _, Input.Lease _, Input.Unaware _, Input.Blacklisted _ ->
          new Tagged(NOTHING, Value.tuple()).toBytes();
      case Input.Said(var call) -> new Tagged(SAID, calls.encode(call)).toBytes();
      case Input.Mail(var mail) -> new Tagged(MAIL, messages.encode(mail)).toBytes();
      case Input.Published(var map) -> new Tagged(MAP, maps.encode(map)).toBytes();
    };
  }

  @Override
  public Input message(byte[] bytes) {
    var tagged = Tagged.of(bytes);
    return switch (tagged.tag) {
      case NOTHING -> Input.NOTHING;
      case SAID -> new Input.Said(calls.decode(tagged.value));
      case MAIL -> new Input.Mail(messages.decode(tagged.value));
      case MAP -> new Input.Published(maps.decode(tagged.value));
      default -> throw tagged.unknownTag();
    };
  }

  @Override
  public byte[] ofEvent(Event event) {
    var call = events.encode(event);
    return new Tagged(call.name(), Value.tuple(call.parameters())).toBytes();
  }

  @Override
  public Event event(byte[] bytes) {
    var tagged = Tagged.of(bytes);
    return events.decode(new ActionCall(tagged.tag, elements(tagged.value)));
  }
}
