package tern.ceph.model.phases;

import java.util.Arrays;
import java.util.Set;
import java.util.stream.Stream;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Rank;
import tern.kernel.client.ClientState;
import tern.kernel.client.ClientState.Standing;
import tern.kernel.session.Call;
import tern.kernel.session.Client;
import tern.kernel.session.Session;

/// Classifies the messages between a rank and a client by the state of the session at the receiving
/// end. The kinds of message are the subtypes of [Call].
public final class SessionPhases {
  private static final String MARKED = ", marked";
  private static final String AWAITED = ", awaited";
  private static final String CAP = ", cap";
  private static final String AUTH_CAP = ", cap that counts";

  /// The state machine of a session, as the rank sees it. A phase is the session's state, plus two
  /// flags: whether an import in progress uses the session, and whether the rank is recovering and
  /// awaits the client's reconnect. A closed session has the phase [PhaseMachine#NONE], because
  /// ranks do not keep closed sessions.
  static final PhaseMachine RANK =
      new PhaseMachine("rank", sessions(), calls(Call.FromClient.class));

  /// The state machine of a session, as the client sees it. A phase is the session's state, plus
  /// whether the client holds a cap from the session's rank. If the incoming message names a file,
  /// only a cap on that file counts; otherwise any cap does.
  static final PhaseMachine CLIENT =
      new PhaseMachine(
          "client",
          standings(),
          calls(Call.OfSession.class, Call.OfCap.class, Call.Reconnect.class));

  private SessionPhases() {}

  private static Stream<String> sessions() {
    return Arrays.stream(Session.State.values())
        .filter(state -> state != Session.State.CLOSED)
        .flatMap(state ->
            state == Session.State.OPEN
                ? Stream.of(state.toString(), state + MARKED, state + AWAITED)
                : Stream.of(state.toString(), state + MARKED));
  }

  private static Stream<String> standings() {
    return Stream.of(Standing.OPENING, Standing.OPEN)
        .flatMap(standing -> Stream.of(standing.toString(), standing + CAP, standing + AUTH_CAP));
  }

  private static Stream<String> calls(Class<?>... types) {
    return Stream.of(types).flatMap(SessionPhases::kinds).map(Class::getSimpleName);
  }

  private static Stream<Class<?>> kinds(Class<?> type) {
    return type.isSealed()
        ? Arrays.stream(type.getPermittedSubclasses()).flatMap(SessionPhases::kinds)
        : Stream.of(type);
  }

  /// Returns the coverage [CoverageCell] (session phase and message kind) for a message that rank
  /// `m` receives from a client.
  public static CoverageCell atRank(Mds m, Client c, Call call) {
    return new CoverageCell(RANK, session(m, c), call.getClass().getSimpleName());
  }

  private static String session(Mds m, Client c) {
    var map = m.sessionMap();
    return map.sessions()
        .get(c)
        .map(session ->
            session.state()
                + (session.importing() > 0 ? MARKED : "")
                + (map.reconnectGather().contains(c) ? AWAITED : ""))
        .getOrElse(PhaseMachine.NONE);
  }

  /// Returns the coverage [CoverageCell] (session phase and message kind) for a message that a
  /// client receives from a rank.
  public static CoverageCell atClient(ClientState k, Rank r, Call call) {
    var standing = k.sessions().get(r);
    var phase = standing.map(it -> it + cap(k, r, dirs(k, call))).getOrElse(PhaseMachine.NONE);
    return new CoverageCell(CLIENT, phase, call.getClass().getSimpleName());
  }

  private static String cap(ClientState k, Rank r, Set<Dir> dirs) {
    var from = dirs.stream().filter(d -> k.caps().get(d).exists(caps -> caps.containsKey(r)));
    return from.map(d -> k.authCap().get(d).contains(r) ? AUTH_CAP : CAP)
        .max(String::compareTo)
        .orElse("");
  }

  private static Set<Dir> dirs(ClientState k, Call call) {
    return switch (call) {
      case Call.CapExport it -> Set.of(it.dir());
      case Call.CapImport it -> Set.of(it.dir());
      case Call.CapGrant it -> Set.of(it.dir());
      case Call.OfSession _, Call.Reconnect _, Call.FromClient _ -> k.caps().keySet().toJavaSet();
    };
  }
}
