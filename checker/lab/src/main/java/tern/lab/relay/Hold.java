package tern.lab.relay;

import org.jspecify.annotations.Nullable;

/// A rule that stops a link from a given message on. Later messages wait behind that message, as
/// they would on a slow TCP connection. The relay's lock guards the fields.
public final class Hold {
  final RelayLink link;

  /// The kind of the first message to hold, or null for any kind.
  private final @Nullable MessageType first;

  private int toSkip;
  boolean caught;

  private Hold(RelayLink link, @Nullable MessageType first, int skip) {
    this.link = link;
    this.first = first;
    this.toSkip = skip;
  }

  /// Returns a hold that begins with a message of a kind, after `skip` of that kind have passed.
  public static Hold from(RelayLink link, MessageType first, int skip) {
    return new Hold(link, first, skip);
  }

  /// Returns a hold that begins with the next message.
  public static Hold all(RelayLink link) {
    return new Hold(link, null, 0);
  }

  /// Counts a message that is about to be delivered. Returns whether the hold begins with it.
  boolean catches(MessageType message) {
    if (caught || (first != null && first != message)) {
      return false;
    }
    caught = toSkip-- == 0;
    return caught;
  }

  @Override
  public String toString() {
    return (first == null ? "any message" : first) + " from " + link.from() + " to " + link.to();
  }
}
