package tern.checker.lab.validate;

import static tern.checker.lab.validate.IncarnationLog.rank;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import org.jspecify.annotations.Nullable;
import tern.checker.lab.validate.Span.Attempt;
import tern.checker.lab.validate.Span.Kind;
import tern.checker.lab.validate.Span.Outcome;
import tern.kernel.Rank;

/// Reads the lines of an [IncarnationLog] in which its exports wait for locks, pins and freezes.
final class ExportLines {
  static final LineRules<ExportLines> RULES = new LineRules<>();

  static {
    RULES.on(
        "export_dir (?:Starting export to mds\\.(\\d{1,3})|\\[.*\\] to (\\d{1,3})$)",
        ExportLines::begin);
    RULES.on("dispatch_export_dir request\\((mds\\.\\d+:\\d+)", (it, m) -> it.dispatch(m.group(1)));
    RULES.on("export must have aborted request", (it, _) -> it.inAttempt(it::forget));
    RULES.on("dest is not yet an export target", (it, _) -> it.outcome(Outcome.AWAITS_TARGET));
    RULES.on(
        "dispatch_export_dir wouldblock", (it, _) -> it.inAttempt(a -> a.checksTarget = false));
    RULES.on(
        "\\w+lock_start waiting on \\([^)]* g=(\\d{1,3})",
        (it, m) -> it.inAttempt(a -> a.lockPeer = rank(m.group(1))));
    RULES.on(
        "must authpin \\[inode (\\w+) .* rep@",
        (it, m) -> it.inAttempt(a -> a.remotePins.add(m.group(1))));
    RULES.on(
        "requesting remote auth_pins|ambiguous auth, waiting to",
        (it, _) -> it.outcome(Outcome.AWAITS_PIN));
    RULES.on("subtree is too large|subtree's children all", (it, _) -> it.inAttempt(it::split));
    RULES.on("sub \\[dir ", (it, _) -> it.part());
    RULES.on("child_export_finish requeue", (it, _) -> it.requeued.add(it.log.ino));
    RULES.on("nicely exporting to", (it, _) -> it.dequeue());
    RULES.on("(?:Cannot export to .*: )?dir is export pinned", (it, _) -> it.refuseForPin());
    RULES.on("export_try_cancel \\[", (it, _) -> it.cancel());
    RULES.on("(export_dir )?couldn't acquire all needed locks, failing", (it, _) -> it.busy());
    RULES.on("_freeze_tree \\[.*,head\\] auth", (it, _) -> it.freeze());
  }

  /// The peer of each export, by the id of its request.
  final Map<String, Rank> requests = new HashMap<>();

  private final IncarnationLog log;

  /// The peer of each export that the current span has asked for.
  private final Map<String, Rank> peers = new HashMap<>();

  private final Map<String, Attempt> freezing = new HashMap<>();
  private final Set<String> requeued = new HashSet<>();

  /// The directories whose export the kernel begins by itself: the parts of a split, and its rest.
  private final Set<String> automatic = new HashSet<>();

  /// The directory whose export was last taken from the queue.
  private String dequeued = "";

  private @Nullable Attempt attempt;
  private Rank peerOfSplit = Rank.NONE;

  ExportLines(IncarnationLog log) {
    this.log = log;
  }

  void beginSpan() {
    automatic.clear();
    peers.clear();
    endAttempt();
  }

  void endAttempt() {
    attempt = null;
  }

  /// Notes that the current export has all its locks, and has sent its discover.
  void contactPeer() {
    inAttempt(it -> freezing.put(it.ino, it));
    outcome(Outcome.GOES);
    endAttempt();
  }

  /// Notes that the daemon dies in the current attempt, which therefore waits for no lock.
  void crashInAttempt() {
    if (attempt != null && attempt.outcome == Outcome.AWAITS_LOCK) {
      attempt.outcome = Outcome.GOES;
    }
  }

  private void begin(Matcher m) {
    log.span();
    peers.put(log.ino, rank(m.group(m.group(1) == null ? 2 : 1)));
  }

  private void dequeue() {
    log.span();
    dequeued = log.ino;
    if (requeued.remove(log.ino)) {
      automatic.add(log.ino);
    }
  }

  private void refuseForPin() {
    if (automatic.remove(dequeued)) {
      log.span().pinned.put(dequeued, log.line);
    }
  }

  private void split(Attempt whole) {
    whole.outcome = Outcome.ENDS;
    peerOfSplit = whole.peer;
  }

  private void part() {
    automatic.add(log.ino);
    peers.put(log.ino, peerOfSplit);
  }

  private void dispatch(String request) {
    log.span();
    var step = log.step;
    boolean first = !requests.containsKey(request);
    var peer = requests.computeIfAbsent(request, _ -> peers.getOrDefault(log.ino, Rank.NONE));
    boolean answered =
        step != null
            && step.message != null
            && step.message.text.contains("(" + request + ".")
            && step.attempts.isEmpty();
    boolean within = first ? automatic.remove(log.ino) : answered;
    var event = within && step != null ? step : log.step(first ? Kind.START : Kind.RETRY);
    attempt = new Attempt(log.ino, peer);
    event.attempts.add(attempt);
  }

  private void inAttempt(Consumer<Attempt> change) {
    if (attempt != null && log.continues()) {
      change.accept(attempt);
    }
  }

  private void outcome(Outcome outcome) {
    inAttempt(it -> it.outcome = outcome);
  }

  /// Drops the attempt of an export that has been cancelled, which does nothing.
  private void forget(Attempt idle) {
    var step = log.step;
    if (step != null && step.attempts.remove(idle) && step.kind != Kind.RECEIVE) {
      log.span().events.remove(step);
    }
    endAttempt();
  }

  private void cancel() {
    if (log.span().events.isEmpty() || (log.step != null && log.step.kind == Kind.STALE)) {
      log.step(Kind.STALE);
    } else if (attempt != null && attempt.ino.equals(log.ino)) {
      attempt.checksTarget &= attempt.outcome != Outcome.AWAITS_TARGET;
      attempt.outcome = Outcome.ENDS;
    }
  }

  /// Notes a refusal. The kernel can take an exporter's lock only between the ack and the freeze.
  private void busy() {
    if (log.step != null) {
      log.step.busy = log.ino;
      if (log.step.kind == Kind.FROZEN && freezing.containsKey(log.ino)) {
        freezing.get(log.ino).freezesLate = true;
      }
    }
  }

  private void freeze() {
    log.note(Kind.FREEZE);
    if (log.receives("export_discover_ack(" + log.ino + " ") && freezing.containsKey(log.ino)) {
      freezing.get(log.ino).freezesLate = false;
    }
  }
}
