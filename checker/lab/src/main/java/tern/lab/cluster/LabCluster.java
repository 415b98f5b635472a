package tern.lab.cluster;

import static java.util.stream.Collectors.toSet;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.lab.crash.Crash;
import tern.lab.relay.Hold;
import tern.lab.relay.MessageType;
import tern.lab.relay.Relay;
import tern.lab.relay.RelayLink;
import tern.support.UserError;
import tools.jackson.databind.JsonNode;

/// A cluster of real Ceph daemons, as a plan controls it.
///
/// The metadata servers are named `a`, `b`, `c` and so on, in the order of their start, so `a`
/// begins as rank 0. The other processes are `mon`, `osd`, and the clients `c1`, `c2` and so on.
/// Waits are measured in ticks, as [Poller] defines them.
public final class LabCluster {
  /// The state of a rank that no daemon holds.
  public static final String NONE = "none";

  /// The number of ticks for which a plan looks for a symptom.
  public static final int WATCH = 10;

  private final ClusterSetup setup;
  private final boolean isControl;
  private final Consumer<String> steps;
  private final Relay relay;
  private final Processes processes;
  private final RelayRouting routing;
  private final Poller poller;
  private final Map<String, Object> options = new LinkedHashMap<>();
  private final Map<String, ClientProcess> clients = new HashMap<>();
  private final Set<String> expectedCrashes = new HashSet<>();
  private @Nullable MonitorDaemon monitor;
  private String version = "";
  private boolean starting;
  private int fileCount;
  private char nextName = 'a';

  /// Sets up the network of a cluster that has no daemons yet.
  ///
  /// @param isControl whether this is the plan's control run
  /// @param steps receives a line for each step of the plan
  /// @param deliveries receives a line for each delivered message
  public LabCluster(
      Sandbox sandbox, boolean isControl, Consumer<String> steps, Consumer<String> deliveries)
      throws IOException {
    this.setup = sandbox.setup;
    this.isControl = isControl;
    this.steps = steps;
    this.relay = new Relay(steps, deliveries);
    this.processes = new Processes(sandbox);
    this.routing = new RelayRouting(relay, processes);
    this.poller =
        new Poller(
            () -> new IdleProbe(ProcFiles.SYSTEM, relay, () -> processes.running().values()),
            this::pause);
    routing.start(sandbox);
  }

  /// Whether this is the control run, which leaves out the order that causes the symptom.
  public boolean isControl() {
    return isControl;
  }

  /// Whether a remedy follows the plan, which must therefore leave its symptom in place.
  public boolean triesRemedy() {
    return setup.remedy() && !isControl;
  }

  /// Sets an option of `ceph.conf`, before the start.
  public void configure(String option, long value) {
    options.put(option, value);
  }

  /// Starts a file system with empty files and their directories. There is no standby, and each
  /// client has a session with rank 0 only.
  ///
  /// @throws UserError if a daemon does not start
  public void start(int ranks, int clients, String... files) {
    starting = true;
    try {
      options.putAll(setup.settings());
      Bootstrap.writeFiles(options);
      var admin = new ClientProcess("admin", processes, poller, _ -> {});
      monitor = new Bootstrap(processes, poller).start(admin, triesRemedy());
      startRank(0);
      setup.settings().keySet().forEach(this::requireOption);
      // A client's first request goes to a random rank, so they mount while there is only one.
      admin.mount();
      for (int i = 1; i <= clients; i++) {
        client("c" + i).mount();
      }
      monitor().set("max_mds", ranks);
      for (int rank = 1; rank < ranks; rank++) {
        startRank(rank);
      }
      settle();
      Bootstrap.populate(admin, files);
      fileCount = files.length;
      version = send("mds.a", "version", Map.of()).value().path("version").asString();
    } catch (PlanBlockedException e) {
      throw doesNotStart(e.getMessage());
    }
    starting = false;
    step("Ceph %s is up; ranks: %s".formatted(version, describeHolders()));
  }

  private void startRank(int rank) {
    startDaemon();
    until("rank " + rank, () -> state(rank).equals("active"));
  }

  /// Throws a [UserError] for an option that Ceph lacks, and would silently ignore.
  private void requireOption(String option) {
    if (!send("mds.a", "config show", Map.of()).value().has(option)) {
      throw new UserError("--set: this Ceph has no option " + option);
    }
  }

  private MdsDaemon startDaemon() {
    var name = String.valueOf(nextName++);
    processes.start(name, "ceph-mds", "--id", name, "-f");
    return mds(name);
  }

  private String describeHolders() {
    return String.join(
        ", ",
        monitor().holders().entrySet().stream()
            .map(entry -> entry.getKey() + " is " + entry.getValue().name())
            .toList());
  }

  /// Returns the error for a failed start. Its reason is the first crash, if there is one.
  private UserError doesNotStart(@Nullable String otherwise) {
    var reason =
        crashes().stream().findFirst().map(it -> it.process() + ": " + it.line()).orElse(otherwise);
    return new UserError(
        "the Ceph cluster does not start (%s); the logs that --output DIR keeps may say why"
            .formatted(reason));
  }

  /// Sleeps between two polls, and ends the run if no verdict is possible any more.
  private void pause() {
    Poller.sleep();
    processes.requireNoOutsideKill();
    var unreadable = relay.unreadable();
    if (unreadable.isPresent()) {
      throw new UserError(
          "the relay cannot read this Ceph's messages, since %s: use a release from tern ceph install"
              .formatted(unreadable.get()));
    } else if (starting && processes.hasFailure()) {
      throw new PlanBlockedException("a process has ended");
    }
  }

  int fileCount() {
    return fileCount;
  }

  MonitorDaemon monitor() {
    return Objects.requireNonNull(monitor, "the cluster has not started");
  }

  public MdsDaemon mds(String name) {
    return new MdsDaemon(name, this);
  }

  /// Returns all metadata servers that have been started, including dead ones.
  Stream<MdsDaemon> daemons() {
    return IntStream.range('a', nextName).mapToObj(name -> mds(Character.toString(name)));
  }

  /// Returns the daemon that holds a rank, or throws [PlanBlockedException].
  public MdsDaemon holder(int rank) {
    var holder = monitor().holders().get(rank);
    if (holder == null) {
      throw new PlanBlockedException("no daemon holds rank " + rank);
    }
    return mds(holder.name());
  }

  /// Returns a client. One that [#start] has not mounted is started now, and is not mounted.
  public ClientProcess client(String name) {
    return clients.computeIfAbsent(
        name, _ -> new ClientProcess(name, processes, poller, this::step));
  }

  // Operations

  /// Starts the next metadata server as a standby.
  public MdsDaemon standby() {
    step("start the standby " + nextName);
    return startDaemon();
  }

  public void kill(String name) {
    step("kill " + name);
    processes.kill(name);
  }

  /// Has the monitor declare a rank failed, as it would after `mds_beacon_grace`.
  public void fail(int rank) {
    step("fail rank " + rank);
    monitor().rememberRanks();
    var role = MonitorDaemon.FILE_SYSTEM + ":" + rank;
    monitor().command("mds fail", Map.of("role_or_gid", role, "yes_i_really_mean_it", true));
  }

  /// Kills the daemon of a rank, fails the rank, and starts a standby for it.
  public MdsDaemon replace(int rank) {
    kill(holder(rank).name());
    fail(rank);
    return standby();
  }

  /// Kills a client if it still runs, and returns a new process of the same name.
  public ClientProcess restartClient(String name) {
    kill(name);
    clients.remove(name);
    return client(name);
  }

  /// Changes a setting of the file system. Lowering `max_mds` stops the highest rank.
  public void set(String setting, int value) {
    step("set %s to %s".formatted(setting, value));
    monitor().set(setting, value);
  }

  /// Runs a command line of Ceph's, as an operator would type it, with `FS` replaced by the file
  /// system's name. Returns whether the command has succeeded.
  public boolean operate(String commandLine) {
    var line = commandLine.replace("FS", MonitorDaemon.FILE_SYSTEM);
    step(line);
    var process = processes.start("operator", line.split(" "));
    try {
      until("the end of " + line, () -> !process.isAlive());
      return process.exitValue() == 0;
    } finally {
      processes.forget("operator");
      process.destroyForcibly();
    }
  }

  // The relay

  /// Holds the messages from one process to another, from the next one of a kind on.
  public HoldHandle hold(String from, String to, MessageType first) {
    return hold(from, to, first, /* skip= */ 0);
  }

  /// Holds the messages from one process to another, after `skip` messages of a kind have passed.
  public HoldHandle hold(String from, String to, MessageType first, int skip) {
    return add(Hold.from(new RelayLink(from, to), first, skip));
  }

  /// Holds all messages from one process to another.
  public HoldHandle holdAll(String from, String to) {
    return add(Hold.all(new RelayLink(from, to)));
  }

  private HoldHandle add(Hold hold) {
    relay.add(hold);
    return new HoldHandle(hold, relay, poller);
  }

  /// Ends all holds and refusals.
  public void releaseAll() {
    routing.acceptAll();
    relay.holds().forEach(relay::release);
  }

  /// Closes the connections between two processes. The messages held on them are lost.
  public void cut(String one, String other) {
    relay.cut(new RelayLink(one, other));
  }

  /// Makes one process fail to open a connection to another.
  public void refuse(String from, String to) {
    step("refuse connections from %s to %s".formatted(from, to));
    routing.refuse(new RelayLink(from, to));
  }

  /// Lets one process open connections to another.
  public void accept(String from, String to) {
    step("accept connections from %s to %s".formatted(from, to));
    routing.accept(new RelayLink(from, to));
  }

  /// Returns the number of such messages that have been sent, including held ones.
  public int sent(String from, String to, MessageType message) {
    return relay.count(new RelayLink(from, to), message);
  }

  /// Waits until such a message has been sent, even if it is held.
  public void awaitSent(String from, String to, MessageType message) {
    until("%s from %s to %s".formatted(message, from, to), () -> sent(from, to, message) > 0);
  }

  /// Returns the kinds of message that holds have delayed. A metadata server is named by its rank.
  public Set<Relay.Traffic> delayed() {
    monitor().rememberRanks();
    return relay.delayed().stream()
        .map(it ->
            new Relay.Traffic(
                new RelayLink(role(it.link().from()), role(it.link().to())), it.message()))
        .collect(toSet());
  }

  /// Returns the last rank of a metadata server, or the name of any other process.
  private String role(String name) {
    return monitor().lastRank(name).map(String::valueOf).orElse(name);
  }

  // Observations

  /// Returns Ceph's version, or an empty string before the start.
  public String version() {
    return version;
  }

  /// Returns a rank's state in the monitor's map, such as `resolve`, or [#NONE].
  public String state(int rank) {
    var holder = monitor().holders().get(rank);
    return holder == null ? NONE : holder.state();
  }

  /// Whether a rank is in one of some states, as [#state] names them.
  public boolean isIn(int rank, String... states) {
    return List.of(states).contains(state(rank));
  }

  public void awaitState(int rank, String state) {
    var event = state.equals(NONE) ? "has stopped" : "is in the state " + state;
    until("a map in which rank %s %s".formatted(rank, event), () -> state(rank).equals(state));
    step("rank %s %s".formatted(rank, event));
  }

  /// Waits until every rank has handled the newest map, and the cluster is idle.
  public void settle() {
    monitor().holders().values().forEach(holder -> mds(holder.name()).awaitMap());
    pass(1);
  }

  /// Lets a number of ticks pass.
  public void pass(int ticks) {
    within(ticks, () -> false);
  }

  /// Returns whether a condition comes true within a number of ticks.
  public boolean within(int ticks, BooleanSupplier condition) {
    return poller.within(ticks, condition);
  }

  /// Waits for a condition, or throws [PlanBlockedException].
  ///
  /// @param what a noun phrase for the awaited event
  public void until(String what, BooleanSupplier condition) {
    poller.until(what, condition);
  }

  /// Returns the answer of a client's admin socket to a command.
  public JsonNode askClient(String name, String prefix) {
    return send("client." + name, prefix, Map.of()).value();
  }

  /// Returns the epoch of the monitor's newest map.
  public long epoch() {
    return monitor().epoch();
  }

  public boolean isRunning(String name) {
    return processes.running().containsKey(name);
  }

  // Crashes

  /// Watches a process, and returns the symptom if an assertion fails in the given function.
  public Optional<String> abortsIn(String name, String function) {
    return awaitCrash(name, crash -> crash.function().endsWith("::" + function));
  }

  /// Watches a process, and returns the symptom if it dies with a text on its standard error, such
  /// as a function in its stack.
  public Optional<String> diesWith(String name, String text) {
    return awaitCrash(name, _ -> processes.errors(name).contains(text));
  }

  private Optional<String> awaitCrash(String name, Predicate<Crash> expected) {
    within(WATCH, () -> !isRunning(name));
    var crash = processes.crash(name);
    crash.ifPresent(it -> step(it.summary()));
    var symptom = crash.filter(expected).map(Crash::summary);
    symptom.ifPresent(_ -> expectedCrashes.add(name));
    return symptom;
  }

  /// Returns all crashes, in the order in which the processes were started.
  public List<Crash> crashes() {
    processes.requireNoOutsideKill();
    return processes.crashes();
  }

  /// Returns the crashes that are not the plan's symptom.
  public List<Crash> otherCrashes() {
    return crashes().stream().filter(it -> !expectedCrashes.contains(it.process())).toList();
  }

  /// Reports a step of the plan. The steps of the start are not reported.
  public void step(String text) {
    if (!starting) {
      steps.accept(text);
    }
  }

  /// Sends a command to the admin socket of an entity such as `mds.a`.
  PendingRequest send(String entity, String prefix, Map<String, ?> arguments) {
    var answer = AdminSocket.send(Sandbox.RUN.resolve(entity + ".asok"), prefix, arguments);
    return new PendingRequest("'%s' at %s".formatted(prefix, entity), answer, poller);
  }
}
