package tern.runtime.daemon;

import io.vavr.collection.TreeMap;
import io.vavr.collection.Vector;
import java.util.ArrayDeque;
import java.util.Locale;
import java.util.Queue;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.kernel.Mds;
import tern.kernel.Message;
import tern.runtime.Access;
import tern.runtime.Answer;
import tern.runtime.Host;
import tern.runtime.Journal;
import tern.runtime.JournalRecord;
import tern.runtime.JournalRecord.Checkpoint;
import tern.runtime.JournalRecord.Logged;
import tern.runtime.Operation;
import tern.runtime.Parcel;
import tern.runtime.Request;
import tern.runtime.Requests;
import tern.runtime.Transport;

/// A deliberate bug in the services that a host provides to a rank, such as its journal or
/// transport. `tern run` can inject one, to test that its own checks detect the bug.
public enum InjectedBug {
  /// A write is acknowledged on arrival, before it is durable.
  EARLY_ACK,
  /// The host serves requests in a directory that is frozen for an export, instead of letting them
  /// wait for an auth pin.
  THAWED,
  /// An export is sent without the contents of its directories.
  EMPTY_EXPORT,
  /// The imported contents are omitted from the `EImportStart` journal record.
  EMPTY_IMPORT,
  /// Checkpoints omit the contents of directories.
  EMPTY_CHECKPOINT,
  /// The journal reports records as durable before it has written them.
  UNSYNCED,
  /// The transport loses the last message of a migration.
  LOSSY;

  /// Returns `host` with this fault injected. `rank` supplies the rank's current state.
  public Host breaking(Host host, Supplier<Mds> rank) {
    return switch (this) {
      case EARLY_ACK, THAWED -> host.with(new FaultyRequests(this, host, rank));
      case EMPTY_EXPORT, LOSSY -> host.with(new FaultyTransport(this, host.transport()));
      case EMPTY_IMPORT, EMPTY_CHECKPOINT -> host.with(new FaultyJournal(this, host.journal()));
      case UNSYNCED -> host.with(new UnsyncedJournal(host.journal()));
    };
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private record FaultyRequests(InjectedBug fault, Host host, Supplier<Mds> rank)
      implements Requests {
    @Override
    public @Nullable Request receive() {
      var request = host.requests().receive();
      if (request != null && request.operation() instanceof Operation.InDir in) {
        var access = Access.of(rank.get(), in.dir());
        if (fault == EARLY_ACK && access == Access.HERE && in instanceof Operation.Write) {
          answer(request, Answer.DONE);
        } else if (fault == THAWED
            && access == Access.WAIT
            && rank.get().exports().containsKey(in.dir())) {
          answer(request, serveFromStorage(in));
          return receive();
        }
      }
      return request;
    }

    /// Performs an operation on the storage, without the rank's knowledge.
    private Answer serveFromStorage(Operation.InDir operation) {
      return switch (operation) {
        case Operation.Read(var d, var query) -> host.storage().read(d, query);
        case Operation.Write(var d, var update) -> {
          host.storage().apply(d, update);
          yield Answer.DONE;
        }
      };
    }

    @Override
    public void answer(Request request, Answer answer) {
      host.requests().answer(request, answer);
    }
  }

  private record FaultyTransport(InjectedBug fault, Transport transport) implements Transport {
    @Override
    public void send(Parcel parcel) {
      if (fault == EMPTY_EXPORT
          && parcel instanceof Parcel.Mail(var from, var to, var message, _)) {
        transport.send(new Parcel.Mail(from, to, message, TreeMap.empty()));
      } else if (!(parcel instanceof Parcel.Mail(_, _, Message.MExportDirFinish _, _))) {
        transport.send(parcel);
      }
    }

    @Override
    public @Nullable Parcel receive() {
      return transport.receive();
    }
  }

  private record FaultyJournal(InjectedBug fault, Journal journal) implements Journal {
    @Override
    public Vector<JournalRecord> read() {
      return journal.read();
    }

    @Override
    public void append(JournalRecord record) {
      journal.append(
          switch (record) {
            case Logged logged when fault == EMPTY_IMPORT ->
                new Logged(logged.entry(), TreeMap.empty());
            case Checkpoint it when fault == EMPTY_CHECKPOINT ->
                new Checkpoint(
                    it.rank(),
                    it.life(),
                    it.incarnation(),
                    it.treeVersion(),
                    it.parent(),
                    it.entries(),
                    it.error(),
                    it.askedToStop(),
                    it.maxSize(),
                    TreeMap.empty(),
                    it.lineage());
            default -> record;
          });
    }

    @Override
    public int saved() {
      return journal.saved();
    }
  }

  /// A journal that reports the latest updates as durable while they are only in memory, like a
  /// disk with a volatile cache.
  private static final class UnsyncedJournal implements Journal {
    private static final int MAX_CACHED_UPDATES = 16;

    private final Journal journal;
    private final Queue<JournalRecord> cache = new ArrayDeque<>();
    private int unreported;

    UnsyncedJournal(Journal journal) {
      this.journal = journal;
    }

    @Override
    public Vector<JournalRecord> read() {
      return journal.read();
    }

    @Override
    public void append(JournalRecord record) {
      unreported++;
      cache.add(record);
      // Any record but an update empties the cache.
      int kept = record instanceof JournalRecord.Update ? MAX_CACHED_UPDATES : 0;
      while (cache.size() > kept) {
        journal.append(cache.remove());
      }
    }

    @Override
    public int saved() {
      var _ = journal.saved(); // replaced by the false count below
      int claimed = unreported;
      unreported = 0;
      return claimed;
    }
  }
}
