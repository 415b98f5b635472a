package tern.words.story;

import java.util.ArrayList;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import tern.checker.value.Value;
import tern.tla.trace.Fields;

/// Messages and journal entries in everyday words, for a reader who does not know Ceph.
final class Speech {
  /// By the type of a message or the kind of an entry. `@` stands for its directory.
  private static final Map<String, Function<Value, String>> TEXTS =
      Map.ofEntries(
          always("MExportDirDiscover", "Will you take @?"),
          either("MExportDirDiscoverAck", "success", "Yes, I will take @", "No, I cannot take @"),
          always("MExportDirPrep", "@ is frozen: get ready"),
          either("MExportDirPrepAck", "success", "Ready for @", "No, not ready for @"),
          Map.entry("MExportDirNotify", Speech::news),
          always("MExportDirNotifyAck", "Noted"),
          always("MExportDir", "Here is @"),
          always("MExportDirAck", "@ is safe with me"),
          either("MExportDirFinish", "last", "@ is yours", "@ is yours, but wait"),
          always("MExportDirCancel", "Never mind @"),
          Map.entry("MDiscover", it -> "Where is " + sought(it) + "?"),
          Map.entry("MDiscoverReply", Speech::reply),
          always("MCacheExpire", "I dropped my copy of @"),
          always("MMDSSnapUpdate", "@ has a new snapshot"),
          Map.entry("MMDSSlaveAuthPin", it -> "A pin on " + text(it, "want") + ", please"),
          Map.entry("MMDSSlaveAuthPinAck", it -> "You have a pin on " + text(it, "want")),
          always("MMDSExportAuthPin", "Pins for moving @, please"),
          Map.entry("MMDSExportAuthPinAck", Speech::pins),
          always("MMDSExportRequestFinish", "Drop my pins for moving @"),
          always("MGatherCaps", "Send me your caps on @"),
          always("MExportCaps", "Here are my caps on @"),
          always("MExportCapsAck", "I have the caps on @"),
          Map.entry("MMDSResolve", Speech::claims),
          always("MMDSOpenIno", "Whose is the file in @?"),
          either("MMDSOpenInoReply", "found", "The file in @ is mine", "The file in @ is not mine"),
          always("MMDSCacheRejoin", "These are my copies"),
          always("MMDSCacheRejoinAck", "I have noted your copies"),
          always("SessionOpen", "Your session is open"),
          always("SessionClose", "Your session is closed"),
          always("FlushMsg", "Send what you have pending"),
          always("Reconnect", "I am back: reconnect"),
          always("CapExport", "Your cap on @ has left me"),
          always("CapImport", "Your cap on @ is with me"),
          always("RequestOpen", "A session, please"),
          always("RequestClose", "Close my session, please"),
          always("FlushMsgAck", "Nothing is pending"),
          always("Accept", "I am connected again"),
          always("CapRelease", "I give up my cap on @"),
          always("ClientReconnect", "These are my caps"),
          always("Silence", "(silence)"),
          always("ExportGo", "All earlier changes to @"),
          always("EImportStart", "I am taking @"),
          always("EExport", "@ is gone"),
          either("EImportFinish", "success", "@ is mine", "@ is not mine after all"),
          either("ESession", "open", "A session is open", "A session is closed"),
          always("ESessions", "Sessions for @ are open"),
          always("ERejoinSessions", "Sessions are open again"),
          always("ESubtreeMap", "A list of all that I own"));

  private Speech() {}

  /// The types and kinds that it has words for.
  static Set<String> known() {
    return TEXTS.keySet();
  }

  /// What a message or a map says: `Will you take /a?`
  static String message(Value message) {
    return Words.isMap(message) ? map(message) : of(text(message, "type"), message);
  }

  /// What a journal entry says: `/a is gone`.
  static String entry(Value entry) {
    return of(text(entry, "kind"), entry);
  }

  private static String of(String name, Value record) {
    return TEXTS.getOrDefault(name, _ -> name).apply(record);
  }

  /// What a map says of the ranks that are not simply at work.
  static String map(Value map) {
    var news = new ArrayList<String>();
    Fields.mappings(Fields.field(map, "state"))
        .forEach((rank, state) -> {
          if (!Fields.text(state).equals("active")) {
            news.add("r" + rank + " " + standing(Fields.text(state)));
          }
        });
    return news.isEmpty() ? "All servers are at work" : String.join(", ", news);
  }

  private static String standing(String state) {
    return switch (state) {
      case "replay" -> "is back and reads its journal";
      case "resolve" -> "may settle who owns what";
      case "reconnect" -> "may call its clients";
      case "rejoin" -> "may compare copies";
      case "stopping" -> "has to leave";
      case "stopped" -> "has left";
      case "failed" -> "is dead";
      default -> "is " + state;
    };
  }

  private static Map.Entry<String, Function<Value, String>> always(String name, String text) {
    return Map.entry(name, it -> text.replace("@", Words.dir(it)));
  }

  private static Map.Entry<String, Function<Value, String>> either(
      String name, String flag, String yes, String no) {
    return Map.entry(
        name, it -> (Fields.truth(Fields.field(it, flag)) ? yes : no).replace("@", Words.dir(it)));
  }

  private static String news(Value notify) {
    var pair = Fields.field(notify, "newAuth");
    int first = Fields.number(Fields.at(pair, 1));
    int second = Fields.number(Fields.at(pair, 2));
    return "r" + first + (second < 0 ? "" : " or r" + second) + " owns " + Words.dir(notify);
  }

  private static String sought(Value discover) {
    return text(discover, text(discover, "want").isEmpty() ? "base" : "want");
  }

  private static String reply(Value reply) {
    int hint = Fields.number(Fields.field(reply, "hint"));
    if (hint >= 0) {
      return "Ask r" + hint + " for " + sought(reply);
    }
    boolean error = Fields.truth(Fields.field(reply, "error"));
    return (error ? "I cannot find " : "This is the path to ") + sought(reply);
  }

  private static String pins(Value answer) {
    boolean none = Words.refuses(answer) || Fields.set(Fields.field(answer, "pinned")).isEmpty();
    return (none ? "No pins" : "You have pins") + " for moving " + Words.dir(answer);
  }

  /// A subtree is claimed with all below it, down to its bounds.
  private static String claims(Value resolve) {
    var owned = new ArrayList<String>();
    Fields.mappings(Fields.field(resolve, "subtrees"))
        .forEach((dir, bounds) ->
            owned.add(
                "all of "
                    + Fields.text(dir)
                    + (Fields.set(bounds).isEmpty() ? "" : " but " + Words.dirs(bounds))));
    var doubts = Fields.names(Fields.field(resolve, "ambiguousImports"));
    if (!doubts.isEmpty()) {
      owned.add("perhaps " + String.join(", ", doubts));
    }
    return "I own " + (owned.isEmpty() ? "nothing" : String.join(" and ", owned));
  }

  private static String text(Value record, String field) {
    return Fields.text(Fields.field(record, field));
  }
}
