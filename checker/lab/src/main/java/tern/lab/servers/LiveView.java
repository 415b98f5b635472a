package tern.lab.servers;

import java.io.PrintWriter;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import tern.engine.text.Plain;
import tern.support.StatusLine;
import tools.jackson.databind.json.JsonMapper;

/// Shows a run in progress, in a status line on the terminal and as JSON for the browser page.
public final class LiveView implements AutoCloseable {
  private static final int MAX_LINES = 200;

  private final PrintWriter out;
  private final StatusLine progress = new StatusLine();
  private final ArrayDeque<String> lines = new ArrayDeque<>();
  private final CompletableFuture<Boolean> watched = new CompletableFuture<>();
  private final CompletableFuture<Boolean> fetched = new CompletableFuture<>();
  private ClusterSnapshot snapshot = new ClusterSnapshot(List.of(), 0);
  private List<String> verdict = List.of();

  public LiveView(PrintWriter out) {
    this.out = out;
  }

  /// Prints a line of the log, and keeps it for the page.
  public synchronized void tell(String line) {
    print(line);
    lines.add(line);
    if (lines.size() > MAX_LINES) {
      lines.remove();
    }
  }

  private void print(String line) {
    progress.clear();
    out.println(Plain.of(line));
    out.flush();
  }

  /// Updates the status line and the snapshot for the page.
  public synchronized void show(ClusterSnapshot now) {
    snapshot = now;
    progress.show(now::toString);
  }

  /// Prints the verdict.
  public synchronized void end(List<String> words) {
    verdict = words;
    print("");
    words.forEach(this::print);
  }

  /// Returns the current snapshot, the recent log lines and the verdict as JSON, for the page.
  public synchronized String json() {
    record Frame(
        List<ClusterSnapshot.Box> ranks,
        long rate,
        Collection<String> lines,
        List<String> verdict) {}
    var frame = new Frame(snapshot.ranks(), snapshot.rate(), lines, verdict);
    var json = JsonMapper.shared().writeValueAsString(frame);
    (verdict.isEmpty() ? watched : fetched).complete(true);
    return json;
  }

  /// Waits up to 30 seconds for a browser to open the page.
  public void awaitViewer() {
    watched.completeOnTimeout(false, 30, TimeUnit.SECONDS).join();
  }

  /// Clears the status line. If the page is open, waits up to three seconds for it to fetch the
  /// verdict.
  @Override
  public void close() {
    progress.close();
    if (watched.getNow(false)) {
      fetched.completeOnTimeout(false, 3, TimeUnit.SECONDS).join();
    }
  }
}
