package org.example.grpc;

import io.grpc.CallOptions;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.Status.Code;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import tern.harness.Fuzz;
import tern.harness.SimulatedStep;
import tern.harness.Simulator;

/**
 * A gRPC channel in Tern's simulator. An in-process server at the client's node passes each attempt
 * through the simulated network to a backend, which is overloaded at times.
 */
final class Client implements AutoCloseable {
  private record Request(int attempt) {}

  private record Reply(int attempt, Code code) {}

  private final List<Ping.Attempt> attempts = new ArrayList<>();
  private final List<CompletableFuture<Code>> calls = new ArrayList<>();
  private final Deadline.Ticker ticker;
  private final Server server;
  private final ManagedChannel channel;
  private boolean isOverloaded;

  static Fuzz<Client, SimulatedStep> fuzz(Policy policy) {
    return Fuzz.simulate(sim -> new Client(sim, policy))
        .sometimes("Answered", client -> client.results().contains("OK"))
        .afterCalm("EveryCallEnds", client -> !client.results().contains("open"));
  }

  private Client(Simulator sim, Policy policy) {
    var client = sim.node("client");
    var backend = sim.node("backend");
    var network = sim.unorderedNetwork();
    var executor = client.newExecutor(sim.budget("delays", 2));
    ticker = tickerOf(sim.clock());
    seedBackoff(sim.random());

    var name = InProcessServerBuilder.generateName();
    var service =
        Ping.service(attempt -> {
          network.send(client, backend, new Request(attempts.size()));
          attempts.add(attempt);
        });
    server =
        InProcessServerBuilder.forName(name)
            .executor(client)
            .scheduledExecutorService(executor)
            .deadlineTicker(ticker)
            .addService(service)
            .build();
    start(server);
    channel =
        InProcessChannelBuilder.forName(name)
            .executor(executor)
            .offloadExecutor(executor)
            .scheduledExecutorService(executor)
            .idleTimeout(31, TimeUnit.DAYS) // turns off a timer that reads the real clock
            .enableRetry()
            .defaultServiceConfig(policy.serviceConfig())
            .build();

    network.listen(backend, (from, message) -> network.send(backend, from, serve(message)));
    network.listen(client, (from, message) -> receive((Reply) message));
    backend.step("Toggle", () -> isOverloaded = !isOverloaded).costs(sim.budget("toggles", 4));
    client.step("Call", () -> call(policy)).costs(sim.budget("calls", 6));
    client.show(this::results);
  }

  /** Starts a call. One that is retried has a deadline, and one that is hedged has none. */
  private void call(Policy policy) {
    var deadline = policy == Policy.RETRIES ? Deadline.after(1, TimeUnit.SECONDS, ticker) : null;
    calls.add(Ping.call(channel, CallOptions.DEFAULT.withDeadline(deadline)));
  }

  private Reply serve(Object request) {
    return new Reply(((Request) request).attempt(), isOverloaded ? Code.UNAVAILABLE : Code.OK);
  }

  private void receive(Reply reply) {
    attempts.get(reply.attempt()).answer(reply.code());
  }

  private List<String> results() {
    return calls.stream().map(call -> call.isDone() ? call.join().name() : "open").toList();
  }

  private static Deadline.Ticker tickerOf(Clock clock) {
    return new Deadline.Ticker() {
      @Override
      public long nanoTime() {
        return TimeUnit.MILLISECONDS.toNanos(clock.millis());
      }
    };
  }

  /** Replaces gRPC's static source of jitter, so only one walk may run at a time. */
  private static void seedBackoff(Random random) {
    try {
      var field = Class.forName("io.grpc.internal.RetriableStream").getDeclaredField("random");
      field.setAccessible(true);
      field.set(null, random);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this release of gRPC draws its jitter elsewhere", e);
    }
  }

  private static void start(Server server) {
    try {
      server.start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    channel.shutdownNow();
    server.shutdownNow();
  }
}
