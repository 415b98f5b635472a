package tern.lab.cluster;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;

/// A request to a client or an admin socket, which may still be in progress.
public record PendingRequest(
    String description, CompletableFuture<JsonNode> answer, Poller poller) {

  public boolean isDone() {
    return answer.isDone();
  }

  /// Waits for the end of the call, and returns its error, if it has one.
  public Optional<String> error() {
    var error = answer.handle((_, e) -> Optional.ofNullable(e).map(Throwable::toString));
    // Most calls end at once, and need not wait for the next poll.
    error.copy().completeOnTimeout(Optional.empty(), 1, TimeUnit.SECONDS).join();
    poller.until("the end of " + description, this::isDone);
    return error.join().map(text -> text.replaceFirst("^[\\w.]+: ", ""));
  }

  /// Waits for the end of the call, and returns its value. Throws [PlanBlockedException] if it
  /// fails.
  public JsonNode value() {
    var error = error();
    if (error.isPresent()) {
      throw new PlanBlockedException(description + " failed: " + error.get());
    }
    return answer.join();
  }
}
