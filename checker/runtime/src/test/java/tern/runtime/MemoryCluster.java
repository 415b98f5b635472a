package tern.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import io.vavr.control.Option;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Rank;
import tern.runtime.JournalRecord.Checkpoint;
import tern.runtime.daemon.InjectedBug;
import tern.runtime.wire.Bytes;
import tern.runtime.wire.Wire;

/// An in-memory cluster whose servers run on one thread, in a seeded random order. A crash loses
/// unsynced records, like a power loss. Each directory stores the concatenation of its updates.
final class MemoryCluster implements MonitorNode.World {
  final Map<String, Member> members = new LinkedHashMap<>();
  final Map<Long, Answer> answers = new HashMap<>();
  final List<Ready> readies = new ArrayList<>();
  final List<String> warnings = new ArrayList<>();
  final Random random;
  final ClientNode client;
  Vector<Bulletin> bulletins = Vector.empty();
  MonitorNode monitor;
  Supplier<Storage> storage = Lists::new;
  long capacity = Long.MAX_VALUE;
  boolean behind;
  int writeBacks;

  private final Option<InjectedBug> fault;
  private long now;
  private long lastId;

  MemoryCluster(long seed, Option<InjectedBug> fault) {
    this.fault = fault;
    random = new Random(seed);
    monitor = new MonitorNode(Fixtures.MODEL.rules(), bulletins, this);
    var seat = new Member(Vector.empty());
    members.put("c", seat);
    client = new ClientNode(Fixtures.MODEL, Fixtures.C, seat, seat.link, _ -> {});
    Fixtures.MODEL.shape().allRanks().forEach(r -> start(r, Vector.empty()));
    pass(200);
  }

  Member member(String name) {
    return Objects.requireNonNull(members.get(name));
  }

  Mds mds(Rank r) {
    return member(Names.of(r)).server.get().node().mds();
  }

  void start(Rank r, Vector<JournalRecord> disk) {
    var member = new Member(disk);
    var host =
        new Host(
            member,
            member,
            storage.get(),
            member.link,
            member,
            member.requestSource,
            warnings::add);
    member.server =
        Option.some(
            new Server(
                Fixtures.MODEL,
                r,
                fault.map(it -> it.breaking(host, () -> mds(r))).getOrElse(host),
                ready -> {
                  if (!ready.steps().isEmpty()) {
                    readies.add(ready);
                  }
                }));
    members.put(Names.of(r), member);
  }

  void crash(Rank r) {
    var old = member(Names.of(r));
    old.sync();
    start(r, old.disk);
  }

  void restartMonitor() {
    monitor = new MonitorNode(Fixtures.MODEL.rules(), bulletins, this);
  }

  void pass(int millis) {
    for (int i = 0; i < millis; i++) {
      boolean ticks = ++now % Clock.TICK == 0;
      if (ticks) {
        monitor.tick();
      }
      if (!member("c").paused) {
        client.receive();
        client.settle();
        if (ticks) {
          client.tick();
        }
      }
      members.values().stream()
          .filter(it -> !it.paused && random.nextBoolean())
          .forEach(it -> it.server.forEach(Server::turn));
    }
  }

  long ask(String to, Operation operation) {
    var request = new Request("user", ++lastId, operation);
    if (to.equals(Names.MONITOR)) {
      monitor.request(request);
    } else {
      member(to).requests.add(request);
    }
    return lastId;
  }

  Answer call(String to, Operation operation) {
    long id = ask(to, operation);
    for (int i = 0; i < 500 && !answers.containsKey(id); i++) {
      pass(10);
    }
    return answers.getOrDefault(id, new Answer.Unknown());
  }

  TreeSet<Rank> serving(Dir d) {
    return Fixtures.MODEL.shape().allRanks().filter(r -> Access.of(mds(r), d) == Access.HERE);
  }

  @Override
  public void save(Bulletin bulletin) {
    bulletins = bulletins.append(bulletin);
  }

  @Override
  public void send(Report.Beacon to, Bulletin bulletin) {
    if (member(to.member()).life == to.life()) {
      member(to.member()).news.add(bulletin);
    }
  }

  @Override
  public void answer(Request request, Answer answer) {
    answers.putIfAbsent(request.id(), answer);
  }

  final class Member implements Transport, Journal, Clock {
    final Queue<Parcel> parcels = new ArrayDeque<>();
    final Queue<Bulletin> news = new ArrayDeque<>();
    final Queue<Request> requests = new ArrayDeque<>();
    final Queue<JournalRecord> unsynced = new ArrayDeque<>();
    Option<Server> server = Option.none();
    Vector<JournalRecord> disk;
    boolean paused;
    long clockStopsAt = Long.MAX_VALUE;
    int life;

    final MonitorLink link =
        new MonitorLink() {
          @Override
          public void report(Report report) {
            life = report instanceof Report.Beacon beacon ? beacon.life() : life;
            monitor.report(report);
          }

          @Override
          public @Nullable Bulletin receive() {
            return news.poll();
          }
        };

    final Requests requestSource =
        new Requests() {
          @Override
          public @Nullable Request receive() {
            return requests.poll();
          }

          @Override
          public void answer(Request request, Answer answer) {
            MemoryCluster.this.answer(request, answer);
          }
        };

    Member(Vector<JournalRecord> disk) {
      this.disk = disk;
    }

    int sync() {
      int count = random.nextInt(unsynced.size() + 1);
      for (int i = 0; i < count; i++) {
        var record =
            Wire.read(JournalRecord.class, Wire.write(JournalRecord.class, unsynced.remove()));
        disk = record instanceof Checkpoint ? Vector.of(record) : disk.append(record);
      }
      return count;
    }

    @Override
    public void send(Parcel parcel) {
      assertEquals(parcel, Wire.read(Parcel.class, Wire.write(Parcel.class, parcel)));
      member(parcel.receiver()).parcels.add(parcel);
    }

    @Override
    public @Nullable Parcel receive() {
      return parcels.poll();
    }

    @Override
    public Vector<JournalRecord> read() {
      return disk;
    }

    @Override
    public void append(JournalRecord record) {
      unsynced.add(record);
    }

    @Override
    public int saved() {
      return sync();
    }

    @Override
    public long millis() {
      return Math.min(now, clockStopsAt);
    }

    @Override
    public void await(long millis) {}
  }

  final class Lists implements Storage {
    private TreeMap<Dir, String> lists = TreeMap.empty();

    @Override
    public Option<String> objection(TreeChange change) {
      return Option.none();
    }

    @Override
    public void apply(Dir dir, Bytes update) {
      lists = lists.put(dir, update.toString().strip(), String::concat);
    }

    @Override
    public Answer read(Dir dir, Bytes query) {
      return new Answer.Done(Bytes.of(lists.getOrElse(dir, "")));
    }

    @Override
    public TreeMap<Dir, Bytes> pack(Predicate<Dir> dirs) {
      return lists.filterKeys(dirs).mapValues(Bytes::of);
    }

    @Override
    public void unpack(Dir dir, Bytes contents) {
      lists = lists.put(dir, contents.toString());
    }

    @Override
    public long capacity() {
      return capacity;
    }

    @Override
    public long growth(Dir dir, Bytes update) {
      return update.size();
    }

    @Override
    public boolean isBehind() {
      return behind;
    }

    @Override
    public void writeBack(Predicate<Dir> writable) {
      writeBacks++;
    }

    @Override
    public void retain(Predicate<Dir> dirs) {
      lists = lists.filterKeys(dirs);
    }

    @Override
    public void reshape(TreeChange change) {
      lists = change.removes() ? lists.remove(change.from()) : lists.mapKeys(change::renamed);
    }
  }
}
