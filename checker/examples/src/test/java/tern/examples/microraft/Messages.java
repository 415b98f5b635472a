package tern.examples.microraft;

import io.microraft.model.message.AppendEntriesFailureResponse;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.InstallSnapshotRequest;
import io.microraft.model.message.InstallSnapshotResponse;
import io.microraft.model.message.PreVoteRequest;
import io.microraft.model.message.PreVoteResponse;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.message.VoteRequest;
import io.microraft.model.message.VoteResponse;

/// Short names for the messages of MicroRaft.
final class Messages {
  private Messages() {}

  static String kind(RaftMessage message) {
    return switch (message) {
      case PreVoteRequest _ -> "AskPreVote";
      case PreVoteResponse it -> it.isGranted() ? "PreVote" : "NoPreVote";
      case VoteRequest _ -> "AskVote";
      case VoteResponse it -> it.isGranted() ? "Vote" : "NoVote";
      case AppendEntriesRequest it -> it.getLogEntries().isEmpty() ? "Heartbeat" : "Append";
      case AppendEntriesSuccessResponse _ -> "Ack";
      case AppendEntriesFailureResponse _ -> "Refusal";
      case InstallSnapshotRequest _ -> "Snapshot";
      case InstallSnapshotResponse _ -> "AskSnapshot";
      default -> "TakeOver";
    };
  }

  static String text(RaftMessage message) {
    var index =
        switch (message) {
          case AppendEntriesRequest it -> ", after " + it.getPreviousLogIndex();
          case AppendEntriesSuccessResponse it -> ", up to " + it.getLastLogIndex();
          default -> "";
        };
    return kind(message) + "(term " + message.getTerm() + index + ")";
  }
}
