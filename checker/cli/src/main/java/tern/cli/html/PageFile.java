package tern.cli.html;

import java.nio.file.Path;
import java.util.function.Supplier;
import tern.binding.TraceView;
import tern.engine.page.PageHtml;
import tern.support.TextFiles;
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
    return of(data, BuiltPage::directory);
  }

  /// Like [#of(ObjectNode)], with the directory of the built page, which only Ceph's traces need.
  public static String of(ObjectNode data, Supplier<Path> built) {
    return data.has("graphs")
        ? PageHtml.with(BuiltPage.viewer(), "data", data.toString())
        : PageHtml.with(
            TextFiles.read(built.get().resolve(BuiltPage.FILE)), "trace", data.toString());
  }

  /// Returns the data that a page carries.
  public static ObjectNode dataOf(String page) {
    var tag = PageHtml.openingTag("data");
    int start = page.indexOf(tag) + tag.length();
    return JsonMapper.shared().readTree(page.substring(start, page.indexOf('<', start))).asObject();
  }
}
