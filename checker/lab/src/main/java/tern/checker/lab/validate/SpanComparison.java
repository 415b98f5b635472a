package tern.checker.lab.validate;

import io.vavr.collection.TreeMap;
import io.vavr.collection.Vector;
import io.vavr.control.Option;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.UnaryOperator;
import tern.checker.lab.log.LogEntry;
import tern.checker.lab.log.LoggedDirfrag;
import tern.checker.lab.validate.CandidateRun.Mail;
import tern.checker.lab.validate.Span.Kind;
import tern.checker.lab.validate.Span.LoggedEvent;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.MdsMap;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.Step;
import tern.kernel.cache.Dirfrag;
import tern.kernel.cache.Discovery;

/// Compares a rank of the kernel with one span of its log. Each method throws a [LogMismatch] at a
/// difference, unless it is an allowed departure.
record SpanComparison(Recording recording, Span span, Set<AllowedDeviation> allowed) {
  private static final List<Dirfrag.Flag> FLAGS =
      List.of(
          Dirfrag.Flag.EXPORTBOUND,
          Dirfrag.Flag.IMPORTING,
          Dirfrag.Flag.IMPORTBOUND,
          Dirfrag.Flag.AUXSUBTREE);

  private Rank r() {
    return span.rank();
  }

  /// Compares the dirfrags that Ceph prints at the start of a step.
  CandidateRun before(CandidateRun start, LoggedEvent event) {
    var c = start;
    for (var print : event.before) {
      var d = recording.dir(print.id());
      if (d.equals(Dir.NONE)) {
        continue;
      }
      var f =
          c.mds(r())
              .cache()
              .get(d)
              .getOrElseThrow(
                  () -> new LogMismatch(event.at, "only Ceph has %s in its cache".formatted(d)));
      require(event.at, "the state of " + d, state(print), state(d, f));
      var replicas =
          replicas(print, event.at)
              .merge(f.replicas().filterKeys(q -> d.equals(Dir.ROOT) && isNew(q, event)));
      int nonce =
          f.auth()
              ? f.nonce()
              : number("0" + print.field("rep@").replaceAll(".*\\.|\\D", ""), event.at);
      if (!replicas.equals(f.replicas()) || nonce != f.nonce()) {
        c =
            replica(
                c,
                event.at,
                "%s is %s%s in Ceph, but has the replicas %s and the nonce %s in the kernel"
                    .formatted(
                        d,
                        f.auth() ? "auth{" : "rep@",
                        print.field(f.auth() ? "auth{" : "rep@"),
                        f.replicas().mkString("{", ",", "}"),
                        f.nonce()),
                t ->
                    t.with(
                        m -> m.withDirfrag(d, it -> it.withReplicas(replicas).withNonce(nonce))));
      }
    }
    return c;
  }

  /// Whether a rank has yet to ask for the root, of which the kernel's has a replica from the
  /// start.
  private boolean isNew(Rank q, LoggedEvent event) {
    return span.incarnation.isFirst()
        && span.incarnation.arrivals.stream()
            .takeWhile(it -> it != event.message)
            .noneMatch(it -> it.peer.equals(q) && it.text.startsWith("discover("));
  }

  private static List<String> state(LoggedDirfrag print) {
    var flags = Vector.of(print.field("state=").split("\\|", -1));
    return Vector.of(
            print.details().startsWith("auth") ? "auth" : "replica", MessageText.authority(print))
        .appendAll(
            Vector.ofAll(FLAGS)
                .map(SpanComparison::word)
                .prepend("freezingtree")
                .prepend("frozentree")
                .filter(flags::contains))
        .asJava();
  }

  private static List<String> state(Dir d, Dirfrag f) {
    return Vector.of(f.auth() ? "auth" : "replica", MessageText.of(f.dirAuth()))
        .appendAll(
            f.freeze().equals(d) ? List.of(f.frozen() ? "frozentree" : "freezingtree") : List.of())
        .appendAll(Vector.ofAll(FLAGS).filter(f.state()::contains).map(SpanComparison::word))
        .asJava();
  }

  private static String word(Dirfrag.Flag flag) {
    return flag.name().toLowerCase(Locale.ROOT);
  }

  private static int number(String digits, LogEntry at) {
    if (digits.length() > 9) {
      throw new LogMismatch(at, "the line is altered: a rank or a nonce is too large");
    }
    return Integer.parseInt(digits);
  }

  private static TreeMap<Rank, Integer> replicas(LoggedDirfrag print, LogEntry at) {
    return Vector.of(print.field("auth{").split("\\D+", -1))
        .reject(String::isEmpty)
        .map(it -> number(it, at))
        .grouped(2)
        .foldLeft(TreeMap.empty(), (all, pair) -> all.put(new Rank(pair.head()), pair.last()));
  }

  /// Pairs the span's messages with those that the kernel has sent. Their order is compared when
  /// they are delivered.
  ///
  /// @param earlier the messages that were unsent at the start of the span
  /// @param partial whether Ceph died before it had sent all
  CandidateRun sends(CandidateRun start, Vector<Mail> earlier, boolean partial) {
    var unsent = start.unsent();
    var inFlight = start.inFlight();
    var c = start;
    for (var message : span.sends) {
      var channel =
          unsent.filter(
              it -> it.from().equals(r()) && it.to().equals(message.peer) && isCurrent(it, start));
      var same = channel.filter(it -> MessageText.of(it.message()).equals(message.says));
      same =
          message.says.equals(MessageText.EXPIRE)
              ? same.filter(it -> isTrimmedBefore(it, message))
              : same.take(1);
      // A look-up of a file also gets the file's dirfrag, where the kernel's ends at its inode.
      for (var mail : channel) {
        if (same.isEmpty()
            && mail.message() instanceof Message.MDiscoverReply reply
            && message.says.replace("dir " + reply.want() + ", ", "").equals(MessageText.of(reply))
            && c.mds(r()).holds(reply.want())) {
          same = Vector.of(mail);
          c =
              replica(
                  c,
                  message.at,
                  "only Ceph replies to a look-up with the dirfrag " + reply.want(),
                  t -> Discovery.replicateDir(t, reply.want(), message.peer));
        }
      }
      // Ceph also expires files, and asks for the snapshot table outside recoveries.
      if (same.isEmpty()
          && !message.says.isEmpty()
          && !message.says.equals(MessageText.EXPIRE)
          && !message.says.startsWith(MessageText.QUERY)) {
        throw new LogMismatch(
            message.at,
            "Ceph sends %s to %s, but the kernel sends it %s"
                .formatted(
                    message.says,
                    message.peer.isSomebody() ? "rank " + message.peer : "an unknown address",
                    channel.isEmpty()
                        ? "nothing"
                        : channel.map(it -> MessageText.of(it.message())).mkString(" and ")));
      }
      unsent = same.foldLeft(unsent, Vector::remove);
      inFlight = same.isEmpty() ? inFlight : inFlight.put(message, same.map(Mail::message));
    }
    c = c.with(unsent.reject(it -> partial && it.from().equals(r())), inFlight);
    var extra = c.unsent().removeAll(earlier).filter(it -> it.from().equals(r()) && !mayFollow(it));
    if (!extra.isEmpty()) {
      throw new LogMismatch(
          span.at,
          "only the kernel sends %s to rank %s"
              .formatted(MessageText.of(extra.head().message()), extra.head().to()));
    }
    return c;
  }

  /// Whether a message is from and for the incarnations that the rank knows, or is a reply.
  private boolean isCurrent(Mail mail, CandidateRun c) {
    var m = c.mds(r());
    return m.halted()
        || mail.message().epoch() == 0
        || (mail.message().sender() == m.incarnation()
            && mail.message().receiver() == m.map().incarnationOf(mail.to()));
  }

  private boolean isTrimmedBefore(Mail mail, Span.LoggedMessage message) {
    return mail.message() instanceof Message.MCacheExpire expire
        && span.events.stream()
            .anyMatch(it ->
                it.kind.sequence() == Span.Sequence.TRIMS
                    && recording.dir(it.ino).equals(expire.dir())
                    && it.at.line() < message.at.line());
  }

  /// Whether Ceph sends a message only after an exchange that the kernel omits. A query waits for
  /// rank 0 to announce that it is ready, rank 0's resolve waits for its query to itself, and a
  /// recovered rank reads its own directory before it asks for the root.
  private static boolean mayFollow(Mail mail) {
    return mail.message() instanceof Message.MMDSTableQuery
        || MessageText.of(mail.message()).equals("discover / /")
        || (mail.message() instanceof Message.MMDSResolve && mail.from().equals(Rank.ROOT));
  }

  /// Compares the cache at the end of the span. Before rejoin, Ceph's also holds what it replayed.
  ///
  /// @param earlier the rank at the start of the span
  CandidateRun after(CandidateRun start, Mds earlier) {
    var m = start.mds(r());
    if (m.halted()
        || !m.state().isAtLeast(MdsMap.State.REJOIN)
        || m.state() == MdsMap.State.STOPPED) {
      return start;
    }
    var roots =
        m.cache().filterValues(Dirfrag::isSubtreeRoot).mapValues(f -> MessageText.of(f.dirAuth()));
    var real =
        TreeMap.ofEntries(span.subtrees.iterator().map(it -> it.map1(recording::dir)).toVector())
            .remove(Dir.NONE);
    // The kernel starts with a replica of the root at every rank.
    boolean opening = span.incarnation.isFirst() && span.opensRoot;
    require(
        span.at,
        "the subtree map after this line",
        (opening ? real.put(Dir.ROOT, "0,-2") : real).toJavaMap(),
        roots.toJavaMap());
    var trimmed = trimmed(Kind.TRIM_INODE);
    var lost = earlier.inodes().keySet().removeAll(m.inodes().keySet()).removeAll(trimmed);
    if (earlier.map().isActiveOrStopping(r()) && !earlier.halted() && !lost.isEmpty()) {
      throw new LogMismatch(
          span.at, "only the kernel drops the inode of %s".formatted(lost.head()));
    }
    var c = earlier.map().isActiveOrStopping(r()) ? gains(drops(start, earlier), earlier) : start;
    for (var d :
        Vector.ofAll(span.inodes).map(recording::dir).removeAll(trimmed.append(Dir.NONE))) {
      if (!m.inodes().containsKey(d)) {
        c =
            replica(
                c,
                span.at,
                "only Ceph gets a replica of the inode of " + d,
                t -> Discovery.addReplicaInode(t, d));
      }
    }
    for (var entry : span.nonces.entrySet()) {
      var d = recording.dir(entry.getKey());
      int nonce = entry.getValue();
      if (!m.holds(d)
          && !trimmed.appendAll(trimmed(Kind.TRIM_DIRFRAG)).append(Dir.NONE).contains(d)) {
        var from = Vector.ofAll(span.events).headOption().flatMap(it -> Option.of(it.message));
        c =
            replica(
                c,
                span.at,
                "only Ceph gets a replica of the dirfrag " + d,
                t ->
                    from.isDefined() && t.mds().inodes().containsKey(d)
                        ? Discovery.addReplicaDir(t, d, nonce, from.get().peer)
                        : t);
      } else if (m.holds(d) && m.dirfrag(d).nonce() != nonce) {
        c =
            replica(
                c,
                span.at,
                "%s gets the nonce %s in Ceph, but %s in the kernel"
                    .formatted(d, nonce, m.dirfrag(d).nonce()),
                t -> t.with(x -> x.withDirfrag(d, f -> f.withNonce(nonce))));
      }
    }
    return c;
  }

  private Vector<Dir> trimmed(Kind kind) {
    return Vector.ofAll(span.events).filter(it -> it.kind == kind).map(it -> recording.dir(it.ino));
  }

  /// Checks that Ceph gets each replica of a dirfrag that the kernel gets in the span.
  private CandidateRun gains(CandidateRun c, Mds earlier) {
    var real = Vector.ofAll(span.nonces.keySet()).map(recording::dir);
    return c.mds(r())
        .cache()
        .filterValues(f -> !f.auth())
        .keySet()
        .reject(d -> earlier.holds(d) || real.contains(d))
        .foldLeft(
            c,
            (x, d) ->
                replica(x, span.at, "only the kernel gets a replica of the dirfrag " + d, t -> t));
  }

  /// Checks that the kernel held all that Ceph trims in the span, unless Ceph also gets it there.
  private CandidateRun drops(CandidateRun start, Mds earlier) {
    var c = start;
    for (var event : span.events) {
      var d = recording.dir(event.ino);
      boolean lacks =
          switch (event.kind) {
            case TRIM_INODE -> !earlier.inodes().containsKey(d) && !span.inodes.contains(event.ino);
            case TRIM_DIRFRAG -> !earlier.holds(d) && !span.nonces.containsKey(event.ino);
            default -> false;
          };
      if (lacks && !d.equals(Dir.NONE)) {
        c =
            replica(
                c, event.at, "Ceph trims %s, which the kernel does not hold".formatted(d), t -> t);
      }
    }
    return c;
  }

  private CandidateRun replica(
      CandidateRun c, LogEntry at, String difference, UnaryOperator<Step> correction) {
    if (!allowed.contains(AllowedDeviation.REPLICA_STATE)) {
      throw new LogMismatch(at, difference);
    }
    return c.correct(AllowedDeviation.REPLICA_STATE, at, r(), correction);
  }

  private static void require(LogEntry at, String subject, Object ceph, Object kernel) {
    if (!ceph.equals(kernel)) {
      throw new LogMismatch(
          at, "%s is %s in Ceph, but %s in the kernel".formatted(subject, ceph, kernel));
    }
  }
}
