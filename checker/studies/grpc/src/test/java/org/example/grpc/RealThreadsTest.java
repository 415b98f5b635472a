package org.example.grpc;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.Status.Code;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Shows the hang without Tern, with gRPC's own threads and clock. The test asserts the faulty
 * outcome, so it fails once the defect is repaired.
 */
@Timeout(60)
class RealThreadsTest {
  private final BlockingQueue<Ping.Attempt> attempts = new LinkedBlockingQueue<>();
  private Server server;
  private ManagedChannel channel;

  @BeforeEach
  void startThrottled() throws Exception {
    var name = InProcessServerBuilder.generateName();
    server = InProcessServerBuilder.forName(name).addService(Ping.service(attempts::add)).build();
    server.start();
    channel =
        InProcessChannelBuilder.forName(name)
            .enableRetry()
            .defaultServiceConfig(Policy.THROTTLED_HEDGING.serviceConfig())
            .build();
    var failing = call();
    while (!failing.isDone() || !attempts.isEmpty()) {
      var attempt = attempts.poll(1, SECONDS);
      if (attempt != null) {
        attempt.answer(Code.UNAVAILABLE);
      }
    }
  }

  @AfterEach
  void stop() {
    channel.shutdownNow();
    server.shutdownNow();
  }

  @Test
  void aCallFailsIfTheChannelIsStillThrottled() throws Exception {
    var result = call();
    attempts.take().answer(Code.UNAVAILABLE);
    assertEquals(Code.UNAVAILABLE, result.get());
  }

  @Test
  void aCallHangsIfTheThrottleIsLiftedBeforeItsAttemptFails() throws Exception {
    var result = call();
    var slow = attempts.take();
    for (int i = 0; i < 3; i++) {
      var other = call();
      attempts.take().answer(Code.OK);
      assertEquals(Code.OK, other.get());
    }
    slow.answer(Code.UNAVAILABLE);

    assertNull(attempts.poll(3, SECONDS), "no further attempt begins");
    assertFalse(result.isDone());
  }

  private CompletableFuture<Code> call() {
    return Ping.call(channel, CallOptions.DEFAULT);
  }
}
