package tern.ceph.trace.describe;

import io.vavr.collection.Traversable;
import io.vavr.collection.TreeMap;
import io.vavr.collection.Vector;
import java.util.Optional;
import tern.kernel.Dir;
import tern.kernel.MdsMap;
import tern.kernel.Message;
import tern.kernel.session.Call;
import tern.kernel.session.Cap;

/// The texts that describe a message to a user.
///
/// No switch here has a `default`, so a new message does not compile until it has a label. The
/// switches give the everyday words as a template, in which `@` stands for the path of the dirfrag.
///
/// @param name the message's type and any export attempt number, such as `MExportDirPrep t1`
/// @param dir the dirfrag that the message concerns, or [Dir#NONE]
/// @param contents the contents in brief, as the `--waiting` report prints them; may be empty
/// @param details the contents in full, as diagrams print them; may be empty
/// @param says the message in everyday words
/// @param refuses whether the message is a refusal or a cancellation
public record MessageLabel(
    String name, Dir dir, String contents, String details, String says, boolean refuses) {
  /// Returns the name and the contents, such as `MExportDirPrep t1 (/a)`.
  public String title() {
    return titled(details);
  }

  /// Returns the title for the `--waiting` report.
  public String briefTitle() {
    return titled(contents);
  }

  private String titled(String text) {
    return text.isEmpty() ? name : name + " (" + text + ")";
  }

  /// Returns a copy with these contents, for both the `--waiting` report and diagrams.
  private MessageLabel withContents(String text) {
    return new MessageLabel(name, dir, text, text, says, refuses);
  }

  /// Returns a copy with longer contents for diagrams.
  private MessageLabel withDetails(String text) {
    return new MessageLabel(name, dir, contents, text, says, refuses);
  }

  private MessageLabel asRefusal() {
    return new MessageLabel(name, dir, contents, details, says, /* refuses= */ true);
  }

  /// Returns a copy whose contents are the answer yes or no. The answer no is a refusal.
  private MessageLabel answering(boolean yes) {
    return yes ? withContents(dir + ": yes") : withContents(dir + ": no").asRefusal();
  }

  /// Returns the texts for a message between two ranks.
  public static MessageLabel of(Message message) {
    return switch (message) {
      case Message.MExportDirDiscover m -> ofAttempt(m, m.tid(), m.dir(), "Will you take @?");
      case Message.MExportDirDiscoverAck m ->
          ofAttempt(m, m.tid(), m.dir(), m.success() ? "Yes, I will take @" : "No, I cannot take @")
              .answering(m.success());
      case Message.MExportDirPrep m ->
          ofAttempt(m, m.tid(), m.dir(), "@ is frozen: get ready")
              .withDetails(m.dir() + listed(", bounds ", m.bounds()));
      case Message.MExportDirPrepAck m ->
          ofAttempt(m, m.tid(), m.dir(), m.success() ? "Ready for @" : "No, not ready for @")
              .answering(m.success());
      case Message.MExportDirNotify m -> notification(m);
      case Message.MExportDirNotifyAck m -> ofAttempt(m, m.tid(), m.dir(), "Noted");
      case Message.MExportDir m -> ofAttempt(m, m.tid(), m.dir(), "Here is @");
      case Message.MExportDirAck m -> ofAttempt(m, m.tid(), m.dir(), "@ is safe with me");
      case Message.MExportDirFinish m ->
          ofAttempt(m, m.tid(), m.dir(), m.last() ? "@ is yours" : "@ is yours, but wait")
              .withContents(m.dir() + (m.last() ? ", last" : ", not last"));
      case Message.MExportDirCancel m -> ofAttempt(m, m.tid(), m.dir(), "Never mind @").asRefusal();
      case Message.MDiscover m -> discovery(m, m.base(), m.want(), "Where is @?");
      case Message.MDiscoverReply m -> discoverReply(m);
      case Message.MCacheExpire m -> aboutDir(m, m.dir(), "I dropped my copy of @");
      case Message.MMDSSnapUpdate m -> aboutDir(m, m.dir(), "@ has a new snapshot");
      case Message.MDentryLink m -> aboutDir(m, m.dir(), "@ is a new directory");
      case Message.MMDSSlaveAuthPin m -> requestPin(m, m.dir(), m.want(), "A pin on @, please");
      case Message.MMDSSlaveAuthPinAck m -> requestPin(m, m.dir(), m.want(), "You have a pin on @");
      case Message.MMDSExportAuthPin m ->
          ofAttempt(m, m.tid(), m.dir(), "Pins for moving @, please")
              .withDetails(m.dir() + ": pins for " + Phrases.list(m.wants(), "none"));
      case Message.MMDSExportAuthPinAck m -> exportPinsAck(m);
      case Message.MMDSExportRequestFinish m ->
          ofAttempt(m, m.tid(), m.dir(), "Drop my pins for moving @");
      case Message.MGatherCaps m -> aboutDir(m, m.dir(), "Send me your caps on @");
      case Message.MExportCaps m ->
          aboutDir(m, m.dir(), "Here are my caps on @")
              .withDetails(m.dir() + ": " + keys(m.caps()));
      case Message.MExportCapsAck m ->
          aboutDir(m, m.dir(), "I have the caps on @")
              .withDetails(m.dir() + ": " + keys(m.imported()));
      case Message.MMDSResolve m -> resolve(m);
      case Message.MMDSTableQuery m -> general(m, "Which snapshots exist?");
      case Message.MMDSTableQueryReply m -> general(m, "These snapshots exist");
      case Message.MMDSOpenIno m -> aboutDir(m, m.dir(), "Who owns the file in @?");
      case Message.MMDSOpenInoReply m -> fileOwner(m);
      case Message.MMDSCacheRejoin m ->
          general(m, "These are my copies")
              .withDetails((m.strong() ? "strong: " : "weak: ") + keys(m.dirs()));
      case Message.MMDSCacheRejoinAck m ->
          general(m, "I have noted your copies").withDetails(keys(m.dirs()));
    };
  }

  /// Returns the texts for a message between a rank and a client.
  public static MessageLabel of(Call call) {
    return switch (call) {
      case Call.SessionOpen m -> general(m, "Your session is open");
      case Call.Invite m -> general(m, "I have a session for you: connect");
      case Call.SessionClose m -> general(m, "Your session is closed");
      case Call.FlushMsg m -> numbered(m, m.seq(), "Confirm that you have all my messages");
      case Call.Reconnect m -> general(m, "I am back: reconnect");
      case Call.CapExport m -> capExport(m);
      case Call.CapImport m -> capImport(m);
      case Call.CapGrant m -> aboutDir(m, m.dir(), "Your cap on @ has other permissions");
      case Call.RequestOpen m -> general(m, "A session, please");
      case Call.RequestClose m -> numbered(m, m.seq(), "Close my session, please");
      case Call.FlushMsgAck m -> numbered(m, m.seq(), "I have all your messages");
      case Call.Accept m -> general(m, "I am connected again");
      case Call.CapRelease m ->
          aboutDir(m, m.dir(), "I give up my cap on @").withContents(cap(m.dir(), m.capId()));
      case Call.ClientReconnect m -> general(m, "These are my caps").withContents(keys(m.caps()));
      case Call.Silence m -> general(m, "(silence)");
    };
  }

  /// Returns the texts for an MDS map. The everyday description lists the ranks that are not
  /// active.
  public static MessageLabel of(MdsMap map) {
    var inactive = map.state().rejectValues(MdsMap.State.ACTIVE::equals).keySet().toVector();
    var says = inactive.map(rank -> "r" + rank + " " + plainly(map.stateOf(rank)));
    return numbered(map, map.epoch(), Phrases.list(says, "All servers are at work"));
  }

  private static String plainly(MdsMap.State state) {
    return switch (state) {
      case REPLAY -> "is back and reads its journal";
      case RESOLVE -> "may settle who owns what";
      case RECONNECT -> "waits for its clients to reconnect";
      case REJOIN -> "may compare copies";
      case STOPPING -> "has to leave";
      case STOPPED -> "has left";
      case FAILED -> "is dead";
      case STARTING, ACTIVE -> "is " + state;
    };
  }

  /// Builds the texts that describe a message about the dirfrag `dir`.
  ///
  /// @param says the message in everyday words; each `@` in it is replaced with the path of `dir`
  private static MessageLabel aboutDir(Object message, Dir dir, String says) {
    return named(typeName(message), dir, says.replace("@", dir.path()));
  }

  /// Returns the label of a message that concerns no dirfrag.
  private static MessageLabel general(Object message, String says) {
    return named(typeName(message), Dir.NONE, says);
  }

  /// Returns the label of a message that belongs to the export attempt `tid`.
  private static MessageLabel ofAttempt(Message message, int tid, Dir dir, String says) {
    return named(typeName(message) + " t" + tid, dir, says.replace("@", dir.path()));
  }

  private static MessageLabel numbered(Object message, int number, String says) {
    return named(typeName(message) + " " + number, Dir.NONE, says);
  }

  private static MessageLabel named(String name, Dir dir, String says) {
    return new MessageLabel(name, dir, dir.path(), dir.path(), says, /* refuses= */ false);
  }

  private static MessageLabel notification(Message.MExportDirNotify m) {
    var second = m.newAuth().second();
    var owners = "r" + m.newAuth().first() + (second.isSomebody() ? " or r" + second : "");
    return ofAttempt(m, m.tid(), m.dir(), owners + " owns @")
        .withDetails(
            m.dir() + ": " + Phrases.auth(m.oldAuth()) + " → " + Phrases.auth(m.newAuth()));
  }

  /// Returns the label of a discover or its reply. `want` is [Dir#NONE] if `base` itself is wanted.
  private static MessageLabel discovery(Message m, Dir base, Dir want, String says) {
    boolean ofBase = want.equals(Dir.NONE);
    return named(typeName(m), base, says.replace("@", (ofBase ? base : want).path()))
        .withContents(ofBase ? base.path() : "the inode of " + want + ", from " + base);
  }

  private static MessageLabel discoverReply(Message.MDiscoverReply m) {
    boolean hints = m.hint().isSomebody();
    var answer = m.error() ? "I cannot find @" : "This is the path to @";
    var parts =
        Vector.of(
                listed("", m.dirs().keySet()),
                listed("inode ", m.inodes()),
                hints ? "ask r" + m.hint() : "",
                m.error() ? "not found" : "")
            .reject(String::isEmpty);
    return discovery(m, m.base(), m.want(), hints ? "Ask r" + m.hint() + " for @" : answer)
        .withDetails(parts.isEmpty() ? "nothing" : parts.mkString("; "));
  }

  private static MessageLabel requestPin(Message m, Dir dir, Dir want, String says) {
    return named(typeName(m), dir, says.replace("@", want.path()))
        .withContents(want.path())
        .withDetails(want + " for a request in " + dir);
  }

  private static MessageLabel exportPinsAck(Message.MMDSExportAuthPinAck m) {
    boolean refused = m.wouldblock() || m.readonly();
    var refusal = m.readonly() ? "no, read-only" : "no, it would have to wait";
    var granted = m.pinned().isEmpty() ? "not the authority" : listed("pinned ", m.pinned());
    var says = refused || m.pinned().isEmpty() ? "No pins" : "You have pins";
    return ofAttempt(m, m.tid(), m.dir(), says + " for moving @")
        .answering(!refused)
        .withDetails(m.dir() + ": " + (refused ? refusal : granted));
  }

  private static MessageLabel resolve(Message.MMDSResolve m) {
    var ambiguous = m.ambiguousImports().keySet();
    var claims =
        m.subtrees()
            .keySet()
            .toVector()
            .map(root -> "all of " + root + listed(" but ", m.subtrees().get(root).get()))
            .append(listed("perhaps ", ambiguous))
            .reject(String::isEmpty);
    var says = "I own " + (claims.isEmpty() ? "nothing" : claims.mkString(" and "));
    return general(m, says)
        .withDetails("owns " + keys(m.subtrees()) + listed("; ambiguous: ", ambiguous));
  }

  private static MessageLabel fileOwner(Message.MMDSOpenInoReply m) {
    var other = m.hint().isSomebody() ? "ask r" + m.hint() : "unknown";
    return aboutDir(m, m.dir(), m.found() ? "The file in @ is mine" : "The file in @ is not mine")
        .withDetails(m.dir() + ": " + (m.found() ? "mine" : other));
  }

  private static MessageLabel capExport(Call.CapExport m) {
    var successor = peerCap(m.peer()).map(it -> " is now " + it).orElse(" is gone");
    return aboutDir(m, m.dir(), "I no longer issue your cap on @")
        .withContents(cap(m.dir(), m.capId()) + successor);
  }

  private static MessageLabel capImport(Call.CapImport m) {
    var predecessor = peerCap(m.peer()).map(it -> " was " + it).orElse(", as before");
    var release = m.release() ? ", to be released" : "";
    return aboutDir(m, m.dir(), "I now issue your cap on @")
        .withContents(cap(m.dir(), m.capId()) + predecessor + release);
  }

  private static String cap(Dir dir, int capId) {
    return dir + ": cap " + capId;
  }

  /// Names the cap at another rank that corresponds to a client's migrating cap. Returns empty if
  /// there is none, which a message expresses by the id 0.
  private static Optional<String> peerCap(Cap.Peer peer) {
    return peer.capId() == 0
        ? Optional.empty()
        : Optional.of("cap " + peer.capId() + " of r" + peer.rank());
  }

  private static String typeName(Object value) {
    return value.getClass().getSimpleName();
  }

  /// Joins the items with commas, and prepends `prefix`. Returns an empty string if there are no
  /// items.
  private static String listed(String prefix, Traversable<?> items) {
    return items.isEmpty() ? "" : prefix + items.mkString(", ");
  }

  private static String keys(TreeMap<?, ?> map) {
    return Phrases.list(map.keySet(), "nothing");
  }
}
