package tern.binding.user;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.binding.PageStart;
import tern.binding.TraceView;
import tern.binding.load.UserCodeErrors;
import tern.engine.explore.Limits;
import tern.engine.serve.ServedGraph;
import tern.engine.serve.StepNotEnabledException;
import tern.engine.serve.TooLargeForPageException;
import tern.engine.usercode.HangException;
import tern.engine.usercode.Watchdog;
import tern.support.UserError;
import tools.jackson.databind.node.ObjectNode;

/// Computes the steps of a user's protocol, and runs searches, when the browser page asks for them.
/// A request names a state by the steps that lead to it, so any state can be dropped from memory.
/// One request of each kind runs at a time, and its failure is a [UserError].
public final class ServedProtocol {
  private static final int MAX_KEPT_STATES = 50_000;
  private static final int MAX_SEARCHED_STATES = 2_000_000;

  /// The most calls that may hang. Java cannot end their threads.
  private static final int MAX_HANGS = 8;

  private final UserBinding binding;
  private final PageStart start;
  private final Duration time;
  private final Semaphore stepping = new Semaphore(1, /* fair= */ true);
  private final Semaphore searching = new Semaphore(1, /* fair= */ true);

  /// The error of each request that has left a thread behind, so that no repetition leaves another.
  private final Map<Object, String> hangs = new ConcurrentHashMap<>();

  /// The graph of the earlier requests for steps; null if it has been dropped.
  private @Nullable ServedGraph<Object, ?, ?, ?> kept;

  /// Prepares to serve a protocol.
  ///
  /// @param time the limit for the work of one request
  public ServedProtocol(UserBinding binding, PageStart start, Duration time) {
    this.binding = binding;
    this.start = start;
    this.time = time;
  }

  /// Returns the data of the page, whose graph has only the initial state.
  public ObjectNode page() {
    var titles = watched(start, () -> graph().exactTitles(start.steps()));
    var goal = start.goal();
    if (goal != null) {
      var result = find(titles, goal.strip());
      if (result.complete()) {
        start.requireTask(result.found() ? Optional.of(result.way().size()) : Optional.empty());
      }
    }
    return TraceView.pageData(UserPage.heading(binding), steps(List.of(), /* known= */ 0))
        .put("open", UserPage.address(binding, new PageStart(titles, goal)))
        .put("served", true);
  }

  /// Returns a [part][ServedGraph#part] of the graph.
  public String steps(List<String> titles, int known) {
    return exclusively(
        stepping,
        () -> {
          var graph = kept != null ? kept : watched(titles, this::graph);
          kept = null; // a call that fails leaves the graph unfinished
          var json =
              watched(
                  titles,
                  () -> graph.part(binding.name(), UserPage.settings(binding), titles, known));
          kept = graph.size() <= MAX_KEPT_STATES ? graph : null;
          return json;
        });
  }

  /// Returns the result of a [search][ServedGraph#search] as JSON.
  public String search(List<String> titles, String goal) {
    return find(titles, goal).json();
  }

  private ServedGraph.Found find(List<String> titles, String goal) {
    var limits = new Limits(MAX_SEARCHED_STATES, time, Runtime.getRuntime().maxMemory() / 2);
    return exclusively(
        searching,
        () -> watched(List.of(titles, goal), () -> graph().search(titles, goal, limits)));
  }

  private ServedGraph<Object, ?, ?, ?> graph() {
    Watchdog.atStart();
    var graph = new ServedGraph<>(binding.system());
    var goal = start.goal();
    if (goal != null) {
      graph.addGoal(goal.strip(), binding.situation(goal));
    }
    return graph;
  }

  /// Runs `work` once the earlier requests of its kind have ended.
  private <T> T exclusively(Semaphore lock, Supplier<T> work) {
    try {
      if (!lock.tryAcquire(2 * time.toMillis(), TimeUnit.MILLISECONDS)) {
        throw new UserError("the server is busy with other requests; try again");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UserError("the server has stopped", e);
    }
    try {
      return work.get();
    } finally {
      lock.release();
    }
  }

  /// Runs the work of a request within the time limit, and converts its failure to a [UserError].
  ///
  /// @param request a key by which a repetition of the request is recognised
  private <T> T watched(Object request, Supplier<T> work) {
    if (hangs.containsKey(request) || hangs.size() >= MAX_HANGS) {
      throw new UserError(
          hangs.getOrDefault(request, "too many calls have not returned; restart tern serve"));
    }
    return UserCodeErrors.guard(
        binding::name,
        () -> {
          try {
            binding.spec().ifPresent(it -> it.spec().service()); // TLC's start is not timed
            return new Watchdog(time).call(work);
          } catch (HangException e) {
            if (binding.spec().isPresent()) {
              binding.spec().get().spec().close();
            } else {
              hangs.put(request, binding.name() + ": " + e.getMessage());
            }
            throw e;
          } catch (StepNotEnabledException e) {
            throw new UserError("cannot take the steps: " + e.getMessage(), e);
          } catch (TooLargeForPageException e) {
            throw new UserError("the run is too long: " + e.getMessage(), e);
          } catch (OutOfMemoryError e) {
            throw new UserError(binding.name() + " has used up the memory", e);
          }
        });
  }
}
