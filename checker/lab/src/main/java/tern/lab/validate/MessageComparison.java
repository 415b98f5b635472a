package tern.lab.validate;

import io.vavr.collection.Vector;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.cache.Discovery;
import tern.lab.validate.CandidateRun.Mail;

/// Compares the messages that Ceph sends in a span with those that the kernel has sent. Their order
/// is compared only when they are delivered.
record MessageComparison(SpanContext context) {
  private static final MessageSummary DISCOVER_ROOT =
      new MessageSummary.Discover(Dir.ROOT, Dir.ROOT);

  /// Pairs each of Ceph's messages with the kernel's, which are then in flight. Throws a
  /// [LogMismatch] if only Ceph sends a message.
  CandidateRun pair(CandidateRun start) {
    var mds = start.mds(context.rank());
    var unsent = start.unsent();
    var inFlight = start.inFlight();
    var run = start;
    for (var message : context.span().sends) {
      if (message.summary.isEmpty()) {
        continue;
      }
      var summary = message.summary.get();
      var channel =
          unsent.filter(it -> isOwn(it) && it.to().equals(message.peer) && isCurrent(it, mds));
      var paired = counterparts(message, summary, channel);
      if (paired.isEmpty()) {
        var current = run.mds(context.rank());
        paired = channel.filter(it -> lacksWantedDirfrag(it, summary, current)).take(1);
        if (!paired.isEmpty() && paired.head().message() instanceof Message.MDiscoverReply reply) {
          run = replicateDirfrag(run, reply.want(), message);
        }
      }
      if (!paired.isEmpty()) {
        unsent = paired.foldLeft(unsent, Vector::remove);
        inFlight = inFlight.put(message, paired.map(Mail::message));
      } else if (!mayBeOnlyInCeph(summary)) {
        throw onlyInCeph(message, summary, channel);
      }
    }
    return run.withMail(unsent, inFlight);
  }

  /// Returns the kernel's messages in `channel` that correspond to one of Ceph's. That is the first
  /// with the same summary, except that one of Ceph's expires stands for several of the kernel's.
  private Vector<Mail> counterparts(
      LoggedMessage message, MessageSummary summary, Vector<Mail> channel) {
    var equal = channel.filter(it -> MessageSummary.of(it.message()).equals(summary));
    return summary instanceof MessageSummary.Expire
        ? equal.filter(it -> isTrimmedBefore(it, message))
        : equal.take(1);
  }

  /// Forgets the rank's unpaired messages, because Ceph has died before it could send them.
  CandidateRun dropUnpaired(CandidateRun run) {
    return run.withMail(run.unsent().reject(this::isOwn), run.inFlight());
  }

  /// Throws a [LogMismatch] if only the kernel has sent a message in the span.
  ///
  /// @param earlier the messages that were unsent at the start of the span
  void requireAllPaired(CandidateRun run, Vector<Mail> earlier) {
    var extra = run.unsent().removeAll(earlier).filter(it -> isOwn(it) && !mayBeSentLater(it));
    if (!extra.isEmpty()) {
      throw new LogMismatch(
          context.span().at,
          "only the kernel sends %s to rank %s"
              .formatted(MessageSummary.of(extra.head().message()), extra.head().to()));
    }
  }

  private boolean isOwn(Mail mail) {
    return mail.from().equals(context.rank());
  }

  /// Whether a message is from and for the incarnations that its sender knows, or is a reply.
  private static boolean isCurrent(Mail mail, Mds sender) {
    return sender.halted()
        || mail.message().epoch() == 0
        || (mail.message().sender() == sender.incarnation()
            && mail.message().receiver() == sender.map().incarnationOf(mail.to()));
  }

  /// Whether Ceph trims the directory of one of the kernel's expires before it sends its own.
  private boolean isTrimmedBefore(Mail mail, LoggedMessage message) {
    return mail.message() instanceof Message.MCacheExpire expire
        && context.span().events.stream()
            .anyMatch(it ->
                it.kind.sequence() == LoggedEvent.Sequence.TRIMS
                    && context.dir(it.ino).equals(expire.dir())
                    && it.at.line() < message.at.line());
  }

  /// Whether the kernel's reply to a look-up differs from Ceph's only by the wanted dirfrag. A
  /// look-up of a file also gets the file's dirfrag, where the kernel's ends at its inode.
  private static boolean lacksWantedDirfrag(Mail mail, MessageSummary ceph, Mds sender) {
    return mail.message() instanceof Message.MDiscoverReply reply
        && ceph instanceof MessageSummary.DiscoverReply cephReply
        && cephReply.adds(reply.want(), MessageSummary.of(reply))
        && sender.holds(reply.want());
  }

  private CandidateRun replicateDirfrag(CandidateRun run, Dir d, LoggedMessage reply) {
    return context.correctReplicas(
        run,
        reply.at,
        "only Ceph replies to a look-up with the dirfrag " + d,
        t -> Discovery.replicateDir(t, d, reply.peer));
  }

  /// Whether Ceph has more reasons to send a message than the kernel. It also expires files, and
  /// asks for the snapshot table outside recoveries.
  private static boolean mayBeOnlyInCeph(MessageSummary summary) {
    return summary instanceof MessageSummary.Expire
        || summary instanceof MessageSummary.TableRequest;
  }

  private static LogMismatch onlyInCeph(
      LoggedMessage message, MessageSummary summary, Vector<Mail> channel) {
    var receiver = message.peer.isSomebody() ? "rank " + message.peer : "an unknown address";
    var instead = channel.map(it -> MessageSummary.of(it.message()));
    return new LogMismatch(
        message.at,
        "Ceph sends %s to %s, but the kernel sends it %s"
            .formatted(
                summary, receiver, instead.isEmpty() ? "nothing" : instead.mkString(" and ")));
  }

  /// Whether Ceph sends a message only after an exchange that the kernel omits. A query waits for
  /// rank 0 to announce that it is ready, rank 0's resolve waits for its query to itself, and a
  /// recovered rank reads its own directory before it asks for the root.
  private static boolean mayBeSentLater(Mail mail) {
    return mail.message() instanceof Message.MMDSTableQuery
        || MessageSummary.of(mail.message()).equals(DISCOVER_ROOT)
        || (mail.message() instanceof Message.MMDSResolve && mail.from().equals(Rank.ROOT));
  }
}
