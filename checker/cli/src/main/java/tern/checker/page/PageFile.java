package tern.checker.page;

import java.util.regex.Matcher;
import tern.checker.bind.TraceView;
import tern.tla.TextFiles;

/// The page as one file, with a place for what is to be shown.
public final class PageFile {
  private PageFile() {}

  /// The page that begins with the lessons.
  public static String lessons() {
    return TextFiles.read(BuiltPage.directory().resolve(BuiltPage.FILE));
  }

  /// Returns the page that shows a trace.
  public static String of(TraceView trace) {
    return with(lessons(), "trace", trace.page().toString());
  }

  /// The page with other JSON in one of its places.
  public static String with(String page, String id, String json) {
    var open = "<script type=\"application/json\" id=\"%s\">".formatted(id);
    // Within a script, only `<` can be taken for a tag.
    var text = open + json.replace("<", "\\u003c") + "</script>";
    return page.replaceFirst(open + "[^<]*</script>", Matcher.quoteReplacement(text));
  }
}
