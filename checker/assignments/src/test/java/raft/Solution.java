package raft;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import raft.Raft.Entry;
import raft.Raft.Message;
import raft.Raft.Role;
import tern.harness.Address;
import tern.harness.Copy;

/// A solution of the assignment, in one of several styles, and with at most one mistake.
record Solution(Style style, Mistake mistake) implements Raft.Handlers<Solution.State> {
  /// The choices that the task leaves open.
  enum Style {
    PLAIN(false, false),
    NO_OP(true, false),
    SLOW(false, true),
    SLOW_NO_OP(true, true);

    /// Whether a new leader appends a no-op. It then also backs up to the end of a follower's log,
    /// and otherwise by one entry.
    final boolean appendsNoOp;

    /// Whether a leader sends one entry with each heartbeat, and nothing in between. Otherwise it
    /// sends all missing entries at once.
    final boolean isSlow;

    Style(boolean appendsNoOp, boolean isSlow) {
      this.appendsNoOp = appendsNoOp;
      this.isSlow = isSlow;
    }
  }

  /// Creates a solution without a mistake, for a caller that has another class loader.
  Solution(String style) {
    this(Style.valueOf(style), Mistake.NONE);
  }

  enum Mistake {
    NONE,
    VOTES_FOR_ANY_LOG,
    COMPARES_ONLY_LENGTH,
    SKIPS_PREVIOUS_TERM,
    ALWAYS_TRUNCATES,
    COMMITS_OLD_TERM,
    NEVER_BACKS_UP,
    ACKNOWLEDGES_WHOLE_LOG
  }

  record RequestVote(int term, int lastLogIndex, int lastLogTerm) implements Message {}

  record Vote(int term, boolean granted) implements Message {}

  record Append(int term, int prevIndex, int prevTerm, List<Entry> entries, int commit)
      implements Message {}

  /// The response to [Append].
  ///
  /// @param index the last index that matches, or after a refusal the last that may
  record Appended(int term, boolean success, int index) implements Message {}

  record State(
      Role role,
      int currentTerm,
      Optional<Address> votedFor,
      List<Entry> log,
      int commitIndex,
      Set<Address> votes,
      Map<Address, Integer> nextIndex,
      Map<Address, Integer> matchIndex)
      implements Raft.State {
    @Override
    public List<String> applied() {
      return log.stream()
          .limit(commitIndex)
          .filter(it -> !it.isNoOp())
          .map(Entry::command)
          .toList();
    }
  }

  @Override
  public State start(Context<Message> me) {
    me.setTimer(Raft.ELECTION);
    return new State(
        Role.FOLLOWER, 0, Optional.empty(), List.of(), 0, Set.of(), Map.of(), Map.of());
  }

  @Override
  public State restart(State before, Context<Message> me) {
    var turn = new Turn(before, me);
    turn.follow();
    turn.commit = 0;
    return turn.state();
  }

  @Override
  public State timeout(State state, String timer, Context<Message> me) {
    var turn = new Turn(state, me);
    me.setTimer(timer);
    if (timer.equals(Raft.HEARTBEAT)) {
      me.peers().forEach(turn::sendEntries);
    } else {
      turn.campaign();
    }
    return turn.state();
  }

  @Override
  public State submit(State state, String command, Context<Message> me) {
    var turn = new Turn(state, me);
    turn.log.add(new Entry(turn.term, command));
    if (!style.isSlow) {
      me.peers().forEach(turn::sendEntries);
    }
    return turn.state();
  }

  @Override
  public State receive(State state, Address from, Message message, Context<Message> me) {
    var turn = new Turn(state, me);
    if (message.term() > turn.term) {
      turn.term = message.term();
      turn.votedFor = Optional.empty();
      turn.follow();
    }
    boolean current = message.term() == turn.term;
    switch (message) {
      case RequestVote it -> turn.vote(from, it);
      case Append it -> turn.store(from, it);
      case Vote it when current && it.granted && turn.role == Role.CANDIDATE -> turn.count(from);
      case Appended it when current && turn.role == Role.LEADER -> turn.advance(from, it);
      default -> {}
    }
    return turn.state();
  }

  /// A mutable copy of the state, for one step.
  private final class Turn {
    final Context<Message> me;
    final List<Entry> log;
    final Map<Address, Integer> next;
    final Map<Address, Integer> match;
    Role role;
    int term;
    Optional<Address> votedFor;
    int commit;
    Set<Address> votes;

    Turn(State state, Context<Message> me) {
      this.me = me;
      role = state.role;
      term = state.currentTerm;
      votedFor = state.votedFor;
      log = new ArrayList<>(state.log);
      commit = state.commitIndex;
      votes = state.votes;
      next = new HashMap<>(state.nextIndex);
      match = new HashMap<>(state.matchIndex);
    }

    State state() {
      return new State(
          role,
          term,
          votedFor,
          List.copyOf(log),
          commit,
          votes,
          Map.copyOf(next),
          Map.copyOf(match));
    }

    void follow() {
      role = Role.FOLLOWER;
      votes = Set.of();
      next.clear();
      match.clear();
      me.cancelTimer(Raft.HEARTBEAT);
      me.setTimer(Raft.ELECTION);
    }

    void campaign() {
      role = Role.CANDIDATE;
      term++;
      votedFor = Optional.of(me.self());
      votes = Set.of(me.self());
      me.broadcast(me.peers(), new RequestVote(term, log.size(), termAt(log.size())));
    }

    void vote(Address candidate, RequestVote request) {
      boolean free = votedFor.isEmpty() || votedFor.get().equals(candidate);
      boolean granted = request.term == term && free && isUpToDate(request);
      if (granted) {
        votedFor = Optional.of(candidate);
      }
      me.send(candidate, new Vote(term, granted));
    }

    boolean isUpToDate(RequestVote request) {
      int last = termAt(log.size());
      boolean asLong = request.lastLogIndex >= log.size();
      return switch (mistake) {
        case VOTES_FOR_ANY_LOG -> true;
        case COMPARES_ONLY_LENGTH -> asLong;
        default -> request.lastLogTerm > last || (request.lastLogTerm == last && asLong);
      };
    }

    void count(Address voter) {
      votes = Copy.with(votes, voter);
      if (isMajority(votes.size())) {
        role = Role.LEADER;
        votes = Set.of();
        me.cancelTimer(Raft.ELECTION);
        me.setTimer(Raft.HEARTBEAT);
        me.peers().forEach(it -> next.put(it, log.size() + 1));
        if (style.appendsNoOp) {
          log.add(Entry.noOp(term));
        }
        me.peers().forEach(this::sendEntries);
      }
    }

    void sendEntries(Address follower) {
      int prev = next.getOrDefault(follower, 1) - 1;
      int end = style.isSlow ? Math.min(prev + 1, log.size()) : log.size();
      var entries = List.copyOf(log.subList(prev, end));
      me.send(follower, new Append(term, prev, termAt(prev), entries, commit));
    }

    void store(Address leader, Append request) {
      if (request.term == term) {
        follow();
      }
      int index = request.prevIndex;
      if (request.term < term
          || index > log.size()
          || (termAt(index) != request.prevTerm && mistake != Mistake.SKIPS_PREVIOUS_TERM)) {
        int hint = style.appendsNoOp ? Math.min(index - 1, log.size()) : index - 1;
        me.send(leader, new Appended(term, false, hint));
        return;
      }
      if (mistake == Mistake.ALWAYS_TRUNCATES) {
        log.subList(index, log.size()).clear();
      }
      for (var entry : request.entries) {
        if (index < log.size() && log.get(index).term() != entry.term()) {
          log.subList(index, log.size()).clear();
        }
        if (index == log.size()) {
          log.add(entry);
        }
        index++;
      }
      commit = Math.max(commit, Math.min(request.commit, index));
      int matched = mistake == Mistake.ACKNOWLEDGES_WHOLE_LOG ? log.size() : index;
      me.send(leader, new Appended(term, true, matched));
    }

    void advance(Address follower, Appended response) {
      int index = Math.max(response.index, match.getOrDefault(follower, 0));
      if (response.success) {
        match.put(follower, index);
        next.put(follower, index + 1);
        if (isMajority(1 + match.values().stream().filter(it -> it >= index).count())
            && (termAt(index) == term || mistake == Mistake.COMMITS_OLD_TERM)) {
          commit = Math.max(commit, index);
        }
      } else if (index + 1 < next.getOrDefault(follower, 1) && mistake != Mistake.NEVER_BACKS_UP) {
        next.put(follower, index + 1);
        if (!style.isSlow) {
          sendEntries(follower);
        }
      }
    }

    int termAt(int index) {
      return index == 0 ? 0 : log.get(index - 1).term();
    }

    boolean isMajority(long servers) {
      return 2 * servers > me.peers().size() + 1;
    }
  }
}
