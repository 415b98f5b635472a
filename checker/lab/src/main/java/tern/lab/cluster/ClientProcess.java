package tern.lab.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A client of the cluster: a process that runs `client.py`, and calls libcephfs or librados.
public final class ClientProcess {
  private static final long NO_ID = 0;

  private final String name;
  private final Process process;
  private final Poller poller;
  private final Consumer<String> steps;
  private final Executor inOrder =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().factory());
  private long id = NO_ID;

  ClientProcess(String name, Processes processes, Poller poller, Consumer<String> steps) {
    this.name = name;
    this.process = processes.start(name, Redirect.PIPE, "python3", "/lab/run/client.py", name);
    this.poller = poller;
    this.steps = steps;
  }

  /// Returns the number by which the ranks know this client's current mount.
  public long id() {
    return id;
  }

  public boolean hasMounted() {
    return id != NO_ID;
  }

  /// Begins a call of a method of `client.py`, and does not wait for its end.
  public PendingRequest begin(String method, Object... arguments) {
    var request = new ArrayList<Object>(List.of(method));
    request.addAll(List.of(arguments));
    var words = String.join(" ", request.stream().map(Object::toString).toList());
    steps.accept(name + ": " + words);
    var answer = new CompletableFuture<JsonNode>();
    inOrder.execute(() -> {
      try {
        answer.complete(exchange(request));
      } catch (IOException | RuntimeException e) {
        answer.completeExceptionally(e);
      }
    });
    return new PendingRequest("'%s' at %s".formatted(words, name), answer, poller);
  }

  private JsonNode exchange(List<Object> request) throws IOException {
    var out = process.outputWriter(UTF_8);
    out.write(JsonMapper.shared().writeValueAsString(request) + "\n");
    out.flush();
    var line = process.inputReader(UTF_8).readLine();
    if (line == null) {
      process.onExit().join();
      throw new IOException("the client has died");
    }
    var answer = JsonMapper.shared().readTree(line);
    if (answer.has("error")) {
      throw new IOException(answer.path("error").asString());
    }
    return answer.path("value");
  }

  /// Calls a method of `client.py`, and returns its value.
  public JsonNode call(String method, Object... arguments) {
    return begin(method, arguments).value();
  }

  public void mount() {
    id = call("mount").asLong();
  }

  /// Looks a path up, which gives the client caps on it. Returns its inode number.
  public long stat(String path) {
    return call("stat", path).asLong();
  }

  /// Opens a file for reading, and keeps it open.
  public void open(String path) {
    call("open", path, "r");
  }

  /// Creates a file, and waits until that is durable.
  public void create(String path) {
    call("create", path);
    call("sync");
  }

  public void rename(String source, String target) {
    call("rename", source, target);
  }
}
