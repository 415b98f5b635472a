package tern.lab.relay;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.Socket;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Forwards the frames of connections in order, except while a [Hold] stops them.
public final class Relay {
  /// A kind of message on a link.
  public record Traffic(RelayLink link, MessageType message) {}

  private final Consumer<String> steps;
  private final Consumer<String> deliveries;
  private final ReentrantLock lock = new ReentrantLock();
  private final List<Pipe> pipes = new ArrayList<>();
  private final List<Hold> holds = new ArrayList<>();
  private final Map<Traffic, Integer> sent = new HashMap<>();
  private final Set<Traffic> delayed = new HashSet<>();
  private long activity;
  private @Nullable String unreadable;

  /// Creates a relay without connections.
  ///
  /// @param steps receives a line when a hold begins or ends, or a connection is cut
  /// @param deliveries receives a line for each delivered message that is not periodic
  public Relay(Consumer<String> steps, Consumer<String> deliveries) {
    this.steps = steps;
    this.deliveries = deliveries;
  }

  /// Starts to forward in both directions between the sockets that lead to the ends of `link`.
  public void connect(RelayLink link, Socket from, Socket to) throws IOException {
    from.setTcpNoDelay(true);
    to.setTcpNoDelay(true);
    for (var pipe : List.of(new Pipe(link, from, to), new Pipe(link.reversed(), to, from))) {
      change(() -> pipes.add(pipe));
      Thread.startVirtualThread(pipe::read);
      Thread.startVirtualThread(pipe::write);
    }
  }

  public void add(Hold hold) {
    change(() -> holds.add(hold));
  }

  /// Ends a hold, whether or not it has begun. Does nothing if it has ended.
  public void release(Hold hold) {
    change(() -> {
      if (holds.remove(hold) && hold.caught) {
        steps.accept("release " + hold);
      }
      pipes.forEach(pipe -> pipe.changed.signal());
    });
  }

  public List<Hold> holds() {
    return query(() -> List.copyOf(holds));
  }

  public boolean hasCaught(Hold hold) {
    return query(() -> hold.caught);
  }

  /// Closes the connections between the ends of a link. The messages held on them are lost.
  public void cut(RelayLink link) {
    steps.accept("cut the connection between %s and %s".formatted(link.from(), link.to()));
    change(() -> {
      for (var pipe : pipes) {
        if (pipe.link.equals(link) || pipe.link.equals(link.reversed())) {
          pipe.queue.clear();
          pipe.close();
          pipe.changed.signal();
        }
      }
    });
  }

  /// Returns the number of such messages that the relay has received, including held ones.
  public int count(RelayLink link, MessageType message) {
    return query(() -> sent.getOrDefault(new Traffic(link, message), 0));
  }

  /// Returns the kinds of message that have waited for a hold.
  public Set<Traffic> delayed() {
    return query(() -> Set.copyOf(delayed));
  }

  /// Returns a number that grows with each message that is not periodic.
  public long activity() {
    return query(() -> activity);
  }

  /// Whether every frame that the relay has received is delivered or held.
  public boolean isDrained() {
    return query(() -> pipes.stream().allMatch(pipe -> pipe.queue.isEmpty() || pipe.isHeld()));
  }

  /// Returns the reason why the relay could not read a process's frames, if that has happened.
  public Optional<String> unreadable() {
    return query(() -> Optional.ofNullable(unreadable));
  }

  private <T> T query(Supplier<T> reader) {
    lock.lock();
    try {
      return reader.get();
    } finally {
      lock.unlock();
    }
  }

  private void change(Runnable action) {
    lock.lock();
    try {
      action.run();
    } finally {
      lock.unlock();
    }
  }

  /// One direction of a connection. A frame stays in the queue until it has been written.
  private final class Pipe {
    final RelayLink link;
    final Socket source;
    final Socket target;
    final ArrayDeque<Frame> queue = new ArrayDeque<>();
    final Condition changed = lock.newCondition();
    boolean ended;

    /// The last frame that the holds have counted.
    @Nullable Frame counted;

    Pipe(RelayLink link, Socket source, Socket target) {
      this.link = link;
      this.source = source;
      this.target = target;
    }

    void read() {
      try {
        var in = new BufferedInputStream(source.getInputStream());
        for (var frame = Frame.readBanner(in); ; frame = Frame.read(in)) {
          enqueue(frame);
        }
      } catch (ProtocolException e) {
        change(() -> unreadable = e.getMessage());
      } catch (IOException _) {
        // The sender has gone, but the frames that it has sent are still delivered.
      } finally {
        change(() -> {
          ended = true;
          changed.signal();
        });
      }
    }

    private void enqueue(Frame frame) {
      change(() -> {
        queue.add(frame);
        if (frame.message != null) {
          sent.merge(new Traffic(link, frame.message), 1, Integer::sum);
          activity += frame.message.isPeriodic() ? 0 : 1;
        }
        changed.signal();
      });
    }

    void write() {
      for (var next = query(this::next); next.isPresent(); next = query(this::next)) {
        var message = next.get().message;
        try {
          target.getOutputStream().write(next.get().bytes);
          if (message != null && !message.isPeriodic()) {
            deliveries.accept(link + " " + message);
          }
        } catch (IOException _) {
          // The receiver has gone. The opposite pipe closes the sockets after its last frame.
        }
        change(() -> {
          queue.poll();
          activity += message == null || message.isPeriodic() ? 0 : 1;
        });
      }
      close();
      change(() -> pipes.remove(this));
    }

    /// Waits for a frame that may be delivered. Returns empty after the sender's last frame.
    private Optional<Frame> next() {
      while (!queue.isEmpty() || !ended) {
        if (!queue.isEmpty()) {
          offerToHolds(queue.getFirst());
          if (!isHeld()) {
            return Optional.of(queue.getFirst());
          }
          for (var frame : queue) {
            if (frame.message != null) {
              delayed.add(new Traffic(link, frame.message));
            }
          }
        }
        changed.awaitUninterruptibly();
      }
      return Optional.empty();
    }

    private void offerToHolds(Frame frame) {
      if (frame.message != null && !frame.equals(counted)) {
        counted = frame;
        for (var hold : holds) {
          if (hold.link.equals(link) && hold.catches(frame.message)) {
            steps.accept("hold " + hold);
          }
        }
      }
    }

    /// Whether a hold stops the first frame. A control frame passes, so that processes can still
    /// open a connection.
    boolean isHeld() {
      return queue.getFirst().message != null
          && holds.stream().anyMatch(hold -> hold.caught && hold.link.equals(link));
    }

    void close() {
      try (var _ = source;
          var _ = target) {
        // Closes both sockets, even if closing one of them fails.
      } catch (IOException _) {
        // The connection is over in any case.
      }
    }
  }
}
