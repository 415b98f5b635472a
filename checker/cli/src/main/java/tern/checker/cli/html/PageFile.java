package tern.checker.cli.html;

import java.nio.file.Path;
import java.util.regex.Matcher;
import tern.checker.binding.TraceView;
import tern.tla.support.TextFiles;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Produces the browser page as one HTML file, optionally with embedded data such as a trace.
public final class PageFile {
  private PageFile() {}

  /// Returns the HTML of the page with no embedded trace. In a browser, this page first shows
  /// Tern's lessons.
  public static String lessons() {
    return TextFiles.read(BuiltPage.directory().resolve(BuiltPage.FILE));
  }

  /// Returns the page that shows a trace.
  public static String of(TraceView trace) {
    return of(trace.page()); // may refuse the trace, so it precedes the build of the page
  }

  /// Returns the page for the [data][TraceView#pageData] of a user's protocol, or for a trace of
  /// Ceph's.
  public static String of(ObjectNode data) {
    return of(data, BuiltPage.directory());
  }

  /// Like [#of(ObjectNode)], with the built page in `directory`.
  public static String of(ObjectNode data, Path directory) {
    boolean own = data.has("graphs");
    var page = TextFiles.read(directory.resolve(own ? BuiltPage.VIEWER : BuiltPage.FILE));
    return with(page, own ? "data" : "trace", data.toString());
  }

  /// Returns the data that a page carries.
  public static ObjectNode dataOf(String page) {
    int start = page.indexOf(open("data")) + open("data").length();
    return JsonMapper.shared().readTree(page.substring(start, page.indexOf('<', start))).asObject();
  }

  private static String open(String id) {
    return "<script type=\"application/json\" id=\"%s\">".formatted(id);
  }

  /// Returns `page` with `json` as the content of the JSON `script` element that has the given
  /// `id`.
  public static String with(String page, String id, String json) {
    var open = open(id);
    // Escaping `<` is enough to keep the JSON from closing the script element.
    var text = open + json.replace("<", "\\u003c") + "</script>";
    return page.replaceFirst(open + "[^<]*</script>", Matcher.quoteReplacement(text));
  }
}
