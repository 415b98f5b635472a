package tern.lab.validate;

import io.vavr.collection.TreeMap;
import io.vavr.collection.Vector;
import java.util.List;
import java.util.Locale;
import tern.kernel.Dir;
import tern.kernel.Rank;
import tern.kernel.cache.Dirfrag;
import tern.lab.log.LogEntry;
import tern.lab.log.LoggedDirfrag;

/// Compares the dirfrags that Ceph prints at the start of a step with those of the kernel.
record DirfragComparison(SpanContext context) {
  private static final String FROZEN = "frozentree";
  private static final String FREEZING = "freezingtree";
  private static final Vector<Dirfrag.Flag> COMPARED_FLAGS =
      Vector.of(
          Dirfrag.Flag.EXPORTBOUND,
          Dirfrag.Flag.IMPORTING,
          Dirfrag.Flag.IMPORTBOUND,
          Dirfrag.Flag.AUXSUBTREE);

  /// The number of digits that always fit into an `int`.
  private static final int MAX_DIGITS = 9;

  /// Returns the run with any allowed corrections, or throws a [LogMismatch] at a difference.
  CandidateRun compare(CandidateRun start, LoggedEvent event) {
    var run = start;
    for (var logged : event.before) {
      var d = context.dir(logged.id());
      if (d.equals(Dir.NONE)) {
        continue;
      }
      var mds = run.mds(context.rank());
      if (!mds.holds(d)) {
        throw new LogMismatch(event.at, "only Ceph has %s in its cache".formatted(d));
      }
      LogMismatch.requireEqual(
          event.at, "the state of " + d, cephState(logged), kernelState(d, mds.dirfrag(d)));
      run = compareReplication(run, event, logged);
    }
    return run;
  }

  private static List<String> cephState(LoggedDirfrag logged) {
    var printed = Vector.of(logged.field("state=").split("\\|", -1));
    var flags = Vector.of(FROZEN, FREEZING).appendAll(COMPARED_FLAGS.map(DirfragComparison::word));
    return Vector.of(logged.details().startsWith("auth") ? "auth" : "replica")
        .append(Authorities.of(logged))
        .appendAll(flags.filter(printed::contains))
        .asJava();
  }

  private static List<String> kernelState(Dir d, Dirfrag dirfrag) {
    var words = Vector.of(dirfrag.auth() ? "auth" : "replica", Authorities.of(dirfrag.dirAuth()));
    if (dirfrag.freeze().equals(d)) {
      words = words.append(dirfrag.frozen() ? FROZEN : FREEZING);
    }
    var flags = COMPARED_FLAGS.filter(dirfrag.state()::contains);
    return words.appendAll(flags.map(DirfragComparison::word)).asJava();
  }

  private static String word(Dirfrag.Flag flag) {
    return flag.name().toLowerCase(Locale.ROOT);
  }

  /// Compares an owner's list of replicas, or a replica's nonce.
  private CandidateRun compareReplication(
      CandidateRun run, LoggedEvent event, LoggedDirfrag logged) {
    var d = context.dir(logged.id());
    var kernel = run.mds(context.rank()).dirfrag(d);
    var initialReplicas =
        kernel.replicas().filterKeys(q -> d.equals(Dir.ROOT) && hasYetToAskForRoot(q, event));
    var replicas = replicas(logged, event.at).merge(initialReplicas);
    int nonce = kernel.auth() ? kernel.nonce() : nonce(logged, event.at);
    if (replicas.equals(kernel.replicas()) && nonce == kernel.nonce()) {
      return run;
    }
    var key = kernel.auth() ? "auth{" : "rep@";
    var kernelReplicas = kernel.replicas().mkString("{", ",", "}");
    return context.correctReplicas(
        run,
        event.at,
        "%s is %s%s in Ceph, but has the replicas %s and the nonce %s in the kernel"
            .formatted(d, key, logged.field(key), kernelReplicas, kernel.nonce()),
        t -> t.with(m -> m.withDirfrag(d, it -> it.withReplicas(replicas).withNonce(nonce))));
  }

  /// Whether a rank has yet to ask for the root, of which the kernel's has a replica from the
  /// start.
  private boolean hasYetToAskForRoot(Rank other, LoggedEvent event) {
    var incarnation = context.span().incarnation;
    return incarnation.isFirst()
        && incarnation.arrivals.stream()
            .takeWhile(it -> it != event.message)
            .noneMatch(it -> it.peer.equals(other) && it.isDiscover());
  }

  /// Reads the nonce of each replica from `auth{RANK=NONCE,RANK=NONCE}`.
  private static TreeMap<Rank, Integer> replicas(LoggedDirfrag logged, LogEntry at) {
    return Vector.of(logged.field("auth{").split("\\D+", -1))
        .reject(String::isEmpty)
        .map(it -> number(it, at))
        .grouped(2)
        .foldLeft(TreeMap.empty(), (all, pair) -> all.put(new Rank(pair.head()), pair.last()));
  }

  /// Reads the nonce from `rep@AUTHORITY.NONCE`, or 0 if there are no digits.
  private static int nonce(LoggedDirfrag logged, LogEntry at) {
    return number("0" + logged.field("rep@").replaceAll(".*\\.|\\D", ""), at);
  }

  private static int number(String digits, LogEntry at) {
    if (digits.length() > MAX_DIGITS) {
      throw new LogMismatch(at, "the line is altered: a rank or a nonce is too large");
    }
    return Integer.parseInt(digits);
  }
}
