package tern.harness;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// One state of a [RandomProgram], with the steps that the manual allows from it. It uses none of
/// Tern's code. Time is counted in half seconds.
final class ReferenceSimulator implements RandomProgram.Effects {
  private static final int MAX_OUTCOMES = 400;

  /// The `pool` of a timer that the node has set itself.
  private static final int NO_POOL = -1;

  /// A timer or a task. Each pool runs its own in the order of their times, as the JDK's does.
  ///
  /// @param isDelayed false for a task that was submitted without a delay
  private record Timer(int node, int pool, String name, int left, boolean isDelayed) {}

  /// The events that are allowed besides the steps of the nodes and the network.
  enum Freedom {
    NONE,
    /// Time may pass between steps.
    TIME,
    /// A task without a delay may also overtake an overdue timer of its pool. The JDK does not
    /// allow this, and Tern documents it as a difference.
    OVERTAKING
  }

  private final RandomProgram program;
  private final String[] logs;
  private final List<List<String>> links = new ArrayList<>();
  private final List<Timer> timers = new ArrayList<>();
  private final BitSet down = new BitSet();
  private boolean hadFault;
  private int crashes;
  private int requests;
  private int depth;

  private ReferenceSimulator(RandomProgram program) {
    this.program = program;
    this.logs = Collections.nCopies(program.nodes(), "").toArray(String[]::new);
    for (int link = 0; link < program.nodes() * program.nodes(); link++) {
      links.add(new ArrayList<>());
    }
    for (int node = 0; node < program.nodes(); node++) {
      program.input(logs, node, "start", this);
    }
  }

  private ReferenceSimulator(ReferenceSimulator before) {
    program = before.program;
    logs = before.logs.clone();
    before.links.forEach(it -> links.add(new ArrayList<>(it)));
    timers.addAll(before.timers);
    down.or(before.down);
    hadFault = before.hadFault;
    crashes = before.crashes;
    requests = before.requests;
    depth = before.depth + 1;
  }

  /// Returns each reachable list of logs with the least number of steps to it, unless there are too
  /// many.
  static Optional<Map<List<String>, Integer>> outcomes(RandomProgram program, Freedom freedom) {
    var found = new LinkedHashMap<List<String>, Integer>();
    var seen = new HashSet<>();
    var queue = new ArrayDeque<>(List.of(new ReferenceSimulator(program)));
    while (!queue.isEmpty() && found.size() <= MAX_OUTCOMES) {
      var state = queue.remove();
      found.putIfAbsent(List.of(state.logs), state.depth);
      for (var step : state.steps(freedom)) {
        var next = new ReferenceSimulator(state);
        step.accept(next);
        if (seen.add(
            List.of(List.of(next.logs), next.links, next.timers, next.down, next.hadFault))) {
          queue.add(next);
        }
      }
    }
    return found.size() > MAX_OUTCOMES ? Optional.empty() : Optional.of(found);
  }

  private List<Consumer<ReferenceSimulator>> steps(Freedom freedom) {
    var steps = new ArrayList<Consumer<ReferenceSimulator>>();
    if (freedom != Freedom.NONE) {
      steps.add(next -> next.pass(1));
    }
    for (int from = 0; from < program.nodes(); from++) {
      for (int to = 0; to < program.nodes(); to++) {
        for (int at = 0; at < link(from, to).size(); at++) {
          addStepsOfMessage(from, to, at, steps);
        }
      }
      addStepsOfNode(from, steps);
    }
    addFirstOfEachPool(timers, steps);
    if (freedom == Freedom.OVERTAKING) {
      addFirstOfEachPool(timers.stream().filter(it -> !it.isDelayed()).toList(), steps);
    }
    return steps;
  }

  private void addStepsOfMessage(
      int from, int to, int at, List<Consumer<ReferenceSimulator>> steps) {
    if (at == 0 || !program.ordered()) {
      steps.add(next -> next.deliver(from, to, at));
    }
    var fault = program.fault();
    if (fault != null && !hadFault) {
      steps.add(next -> next.strike(fault, from, to, at));
    }
  }

  private static void addFirstOfEachPool(
      List<Timer> timers, List<Consumer<ReferenceSimulator>> steps) {
    var pools = new HashSet<List<Integer>>();
    for (var timer : timers) {
      if (pools.add(List.of(timer.node(), timer.pool()))) {
        steps.add(next -> next.fire(timer));
      }
    }
  }

  private void addStepsOfNode(int node, List<Consumer<ReferenceSimulator>> steps) {
    if (node == 0 && !down.get(node) && requests < program.requests()) {
      steps.add(ReferenceSimulator::request);
    }
    if (down.get(node)) {
      steps.add(next -> next.restart(node));
    } else if (crashes < program.crashes()) {
      steps.add(next -> next.crash(node));
    }
  }

  private List<String> link(int from, int to) {
    return links.get(program.nodes() * from + to);
  }

  private void deliver(int from, int to, int at) {
    var message = link(from, to).remove(at);
    if (!down.get(to)) {
      program.input(logs, to, message, this);
    }
  }

  private void strike(Fault fault, int from, int to, int at) {
    hadFault = true;
    var link = link(from, to);
    switch (fault) {
      case LOSS -> link.remove(at);
      case DUPLICATION -> link.add(at, link.get(at));
      case REORDER -> link.add(link.removeFirst());
      case RESET -> {
        link.clear();
        links.get(program.nodes() * to + from).clear();
      }
    }
  }

  private void fire(Timer timer) {
    timers.remove(timer);
    pass(timer.left());
    program.input(logs, timer.node(), timer.name(), this);
  }

  private void request() {
    requests++;
    program.input(logs, 0, "request", this);
  }

  private void crash(int node) {
    crashes++;
    down.set(node);
    timers.removeIf(it -> it.node() == node);
    program.input(logs, node, RandomProgram.CRASH, this);
  }

  private void restart(int node) {
    down.clear(node);
    program.input(logs, node, "restart", this);
  }

  private void pass(int time) {
    timers.replaceAll(it ->
        new Timer(it.node(), it.pool(), it.name(), Math.max(0, it.left() - time), it.isDelayed()));
  }

  @Override
  public void send(int from, int to, String message) {
    link(from, to).add(message);
  }

  @Override
  public void set(int node, String timer, int seconds) {
    submit(node, NO_POOL, timer, seconds);
  }

  @Override
  public void submit(int node, int pool, String task, int seconds) {
    timers.add(new Timer(node, pool, task, 2 * seconds, seconds > 0 || pool == NO_POOL));
    timers.sort(Comparator.comparingInt(Timer::node).thenComparingInt(Timer::left));
  }

  @Override
  public void cancel(int node, String timer) {
    timers.removeIf(it -> it.node() == node && it.name().equals(timer));
  }
}
