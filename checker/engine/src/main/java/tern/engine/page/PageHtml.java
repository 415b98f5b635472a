package tern.engine.page;

import java.util.regex.Matcher;

/// Embeds data in the HTML of the browser page.
public final class PageHtml {
  private PageHtml() {}

  /// Returns the opening tag of the JSON `script` element that has the given `id`.
  public static String openingTag(String id) {
    return "<script type=\"application/json\" id=\"%s\">".formatted(id);
  }

  /// Returns `page` with `json` as the content of the JSON `script` element that has the given
  /// `id`.
  public static String with(String page, String id, String json) {
    var open = openingTag(id);
    // Escaping `<` is enough to keep the JSON from closing the script element.
    var text = open + json.replace("<", "\\u003c") + "</script>";
    return page.replaceFirst(open + "[^<]*</script>", Matcher.quoteReplacement(text));
  }
}
