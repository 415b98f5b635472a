package tern.ceph.trace.describe;

import tern.kernel.Dir;
import tern.kernel.MdsMap;
import tern.kernel.Message;
import tern.kernel.session.Call;

/// A message with its channel and the step that sent it.
///
/// @param message a [Message] between ranks, a [Call] to or from a client, or an [MdsMap]
/// @param sentIn the step that sent the message; 0 if it was in flight in the initial state
public record InFlight(Participant from, Participant to, Object message, int sentIn) {
  MessageLabel label() {
    return switch (message) {
      case Message it -> MessageLabel.of(it);
      case Call it -> MessageLabel.of(it);
      default -> MessageLabel.of((MdsMap) message);
    };
  }

  /// Returns the message's type and, if it has one, its export attempt number, such as
  /// `MExportDirPrep t1`.
  public String name() {
    return label().name();
  }

  /// Returns the contents of the message in a few words; may be empty.
  public String about() {
    return label().details();
  }

  /// Returns the message in everyday words.
  public String says() {
    return label().says();
  }

  /// Returns the name and the contents, such as `MExportDirPrep t1 (/a)`.
  public String title() {
    return label().title();
  }

  /// Returns the dirfrag that the message concerns, or [Dir#NONE].
  public Dir dir() {
    return label().dir();
  }

  /// Whether the message is a refusal or a cancellation.
  public boolean refuses() {
    return label().refuses();
  }

  /// Returns a suffix that names the sending step, such as `, sent in step 3`. The suffix is empty
  /// if the message was already in flight in the initial state.
  public String sent() {
    return sentIn == 0 ? "" : ", sent in step " + sentIn;
  }

  /// Whether the message is one of the ten `MExportDir...` messages of a migration.
  public boolean isOfMigration() {
    return name().startsWith("MExportDir");
  }
}
