package tern.lab.validate;

import static tern.lab.validate.IncarnationReader.rank;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tern.kernel.Rank;
import tern.lab.validate.ExportAttempt.Outcome;
import tern.lab.validate.LoggedEvent.Kind;

/// Reads the lines of an [Incarnation] in which its exports wait for locks, pins and freezes.
final class ExportLines {
  private static final LineRules<ExportLines> RULES = new LineRules<>();

  static {
    RULES.on(
        "export_dir Starting export to mds\\.(\\d{1,3})", (it, m) -> it.request(rank(m.group(1))));
    RULES.on("export_dir \\[.*\\] to (\\d{1,3})$", (it, m) -> it.request(rank(m.group(1))));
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
    RULES.on("sub \\[dir ", (it, _) -> it.beginPart());
    RULES.on("child_export_finish requeue", (it, _) -> it.requeue());
    RULES.on("nicely exporting to", (it, _) -> it.dequeue());
    RULES.on("(?:Cannot export to .*: )?dir is export pinned", (it, _) -> it.refuseForPin());
    RULES.on("export_try_cancel \\[", (it, _) -> it.cancel());
    RULES.on(
        "(export_dir )?couldn't acquire all needed locks, failing", (it, _) -> it.refuseForLock());
    RULES.on("_freeze_tree \\[.*,head\\] auth", (it, _) -> it.freeze());
  }

  private final IncarnationReader reader;

  /// The peer of each export that the current span has asked for.
  private final Map<String, Rank> peers = new HashMap<>();

  /// The attempt that has begun each directory's last freeze.
  private final Map<String, ExportAttempt> freezing = new HashMap<>();

  /// The split directories whose rest waits in the export queue.
  private final Set<String> requeued = new HashSet<>();

  /// The directories whose export the kernel begins by itself: the parts of a split, and its rest.
  private final Set<String> automatic = new HashSet<>();

  /// The directory whose export was last taken from the queue.
  private String dequeued = LoggedEvent.NO_INO;

  private @Nullable ExportAttempt attempt;
  private Rank peerOfSplit = Rank.NONE;

  ExportLines(IncarnationReader reader) {
    this.reader = reader;
  }

  /// Reads the current line without its subsystem, and returns whether it is about an export.
  boolean read(String body) {
    return RULES.apply(this, body);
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
    outcome(Outcome.PROCEEDS);
    endAttempt();
  }

  /// Notes that the daemon dies in the current attempt, which therefore waits for no lock.
  void crashInAttempt() {
    if (attempt != null && attempt.outcome == Outcome.AWAITS_LOCK) {
      attempt.outcome = Outcome.PROCEEDS;
    }
  }

  private void request(Rank peer) {
    enterSpan();
    peers.put(reader.ino(), peer);
  }

  /// Begins a span if the current line needs one, which resets this reader by [#beginSpan].
  private void enterSpan() {
    var _ = reader.span();
  }

  private void requeue() {
    requeued.add(reader.ino());
  }

  private void dequeue() {
    enterSpan();
    dequeued = reader.ino();
    if (requeued.remove(reader.ino())) {
      automatic.add(reader.ino());
    }
  }

  private void refuseForPin() {
    if (automatic.remove(dequeued)) {
      reader.span().pinned.put(dequeued, reader.line());
    }
  }

  private void split(ExportAttempt whole) {
    whole.outcome = Outcome.ENDS;
    peerOfSplit = whole.peer;
  }

  private void beginPart() {
    automatic.add(reader.ino());
    peers.put(reader.ino(), peerOfSplit);
  }

  /// Begins an attempt. It is part of the running step if the kernel makes it there: the first
  /// attempt of an automatic export, or a later one that an answer to its request causes.
  private void dispatch(String request) {
    enterSpan();
    var requests = reader.incarnation.exportRequests;
    boolean isFirst = !requests.containsKey(request);
    var peer = requests.computeIfAbsent(request, _ -> peers.getOrDefault(reader.ino(), Rank.NONE));
    boolean isPartOfStep = isFirst ? automatic.remove(reader.ino()) : isAnswered(request);
    var event = reader.step();
    if (event == null || !isPartOfStep) {
      event = reader.beginStep(isFirst ? Kind.START : Kind.RETRY);
    }
    attempt = new ExportAttempt(reader.ino(), peer);
    event.attempts.add(attempt);
  }

  /// Whether the running step handles an answer to a request, and has made no attempt yet.
  private boolean isAnswered(String request) {
    var step = reader.step();
    return step != null
        && step.message != null
        && step.message.text.contains("(" + request + ".")
        && step.attempts.isEmpty();
  }

  private void inAttempt(Consumer<ExportAttempt> change) {
    if (attempt != null && reader.continuesSpan()) {
      change.accept(attempt);
    }
  }

  private void outcome(Outcome outcome) {
    inAttempt(it -> it.outcome = outcome);
  }

  /// Drops the attempt of an export that has been cancelled, which does nothing.
  private void forget(ExportAttempt idle) {
    var step = reader.step();
    if (step != null && step.attempts.remove(idle) && step.kind != Kind.RECEIVE) {
      reader.span().events.remove(step);
    }
    endAttempt();
  }

  private void cancel() {
    var span = reader.span();
    var step = reader.step();
    if (span.events.isEmpty() || (step != null && step.kind == Kind.STALE)) {
      reader.beginStep(Kind.STALE);
    } else if (attempt != null && attempt.ino.equals(reader.ino())) {
      attempt.checksTarget &= attempt.outcome != Outcome.AWAITS_TARGET;
      attempt.outcome = Outcome.ENDS;
    }
  }

  /// Notes a refusal. The kernel can take an exporter's lock only between the ack and the freeze.
  private void refuseForLock() {
    var step = reader.step();
    if (step != null) {
      step.refusedIno = reader.ino();
      if (step.kind == Kind.FROZEN) {
        lastFreeze().ifPresent(it -> it.freezesLate = true);
      }
    }
  }

  private void freeze() {
    reader.addEvent(Kind.FREEZE);
    if (reader.hasReceived("export_discover_ack(" + reader.ino() + " ")) {
      lastFreeze().ifPresent(it -> it.freezesLate = false);
    }
  }

  /// Returns the attempt that has begun the last freeze of the current line's directory.
  private Optional<ExportAttempt> lastFreeze() {
    return Optional.ofNullable(freezing.get(reader.ino()));
  }
}
