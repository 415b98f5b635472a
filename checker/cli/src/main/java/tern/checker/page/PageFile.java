package tern.checker.page;

import java.util.regex.Matcher;
import java.util.stream.IntStream;
import tern.checker.engine.NodeSystem;
import tern.harness.Happening;
import tern.harness.Paper;
import tern.harness.Walk;
import tern.tla.TextFiles;
import tern.words.codec.ConstantLines;
import tern.words.codec.ModelCodec;
import tern.words.format.Account;
import tern.words.format.TraceFormat;
import tern.words.why.Ending;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// The page as one file, with a place for what is to be shown.
public final class PageFile {
  private PageFile() {}

  /// The page that begins with the lessons.
  public static String lessons() {
    return TextFiles.read(BuiltPage.directory().resolve(BuiltPage.FILE));
  }

  /// The page that shows a trace of Ceph's protocol. It holds the model, too.
  public static String of(Account account) {
    var name = account.head().model();
    var given =
        given(name == null ? "The trace" : name, account.ending())
            .put("text", TraceFormat.HTML.text(account, "", Paper.PLAIN));
    var config = account.config();
    if (config != null) {
      given.put("constants", ConstantLines.write(config.constants(), ModelCodec.DEFAULTS));
    }
    return with(lessons(), "trace", given.toString());
  }

  /// The page that shows a trace of any protocol.
  ///
  /// @param repeated how many of the last steps are repeated for ever; less than 0 if none is
  public static <S, N, M, E> String of(
      String name,
      NodeSystem<S, N, M, E> system,
      Walk<S, N, M, E> walk,
      int repeated,
      Ending ending) {
    var given = given(name, ending);
    var trace = given.putObject("trace").put("loop", repeated).putObject("plain");
    var nodes = trace.putArray("nodes");
    IntStream.range(0, system.nodes().size()).mapToObj(system::name).forEach(nodes::add);
    var steps = trace.putArray("steps");
    for (var it : walk.happenings()) {
      var step = steps.addObject();
      step.put("n", steps.size())
          .put("title", it.event())
          .put("label", it.event())
          .put("at", system.name(it.node()));
      it.changes().forEach(step.putArray("changes")::add);
      it.sent().forEach(step.putArray("sent")::add);
      if (it.received() instanceof Happening.Received(var from, var message, var sentIn)) {
        step.putObject("arrival")
            .put("from", system.name(from))
            .put("name", message)
            .put("sentIn", sentIn);
      }
    }
    return with(lessons(), "trace", given.toString());
  }

  private static ObjectNode given(String name, Ending ending) {
    var given =
        JsonNodeFactory.instance.objectNode().put("name", name).put("headline", ending.headline());
    ending.lines().forEach(given.putArray("lines")::add);
    return given;
  }

  /// The page with other JSON in one of its places.
  public static String with(String page, String place, String json) {
    var open = "<script type=\"application/json\" id=\"%s\">".formatted(place);
    // Within a script, only `<` can be taken for a tag.
    var text = open + json.replace("<", "\\u003c") + "</script>";
    return page.replaceFirst(open + "[^<]*</script>", Matcher.quoteReplacement(text));
  }
}
