package tern.checker.page;

import java.util.regex.Matcher;
import tern.checker.bind.TraceView;
import tern.tla.TextFiles;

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
    var data =
        trace.page().toString(); // may refuse the trace, so it precedes the build of the page
    return with(lessons(), "trace", data);
  }

  /// Returns `page` with `json` as the content of the JSON `script` element that has the given
  /// `id`.
  public static String with(String page, String id, String json) {
    var open = "<script type=\"application/json\" id=\"%s\">".formatted(id);
    // Escaping `<` is enough to keep the JSON from closing the script element.
    var text = open + json.replace("<", "\\u003c") + "</script>";
    return page.replaceFirst(open + "[^<]*</script>", Matcher.quoteReplacement(text));
  }
}
