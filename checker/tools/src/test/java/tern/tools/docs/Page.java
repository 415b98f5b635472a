package tern.tools.docs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tern.support.TextFiles;
import tern.tools.coverage.AllModels;

/// A Markdown file of the manual.
///
/// @param file the path relative to the repository's root
record Page(Path file, String text) {
  private static final Pattern BLOCK =
      Pattern.compile("(?m)^```(?<language>\\w*)\\n(?<content>(?s:.*?))^```$");
  private static final Pattern FILE_NAME = Pattern.compile("`([\\w/.-]+\\.\\w+)`:$");
  private static final Pattern EXCERPT = Pattern.compile("<!-- excerpt: (\\S+) -->");

  /// A fenced code block.
  ///
  /// @param caption the last line before the block that is not blank
  /// @param start the offset of `content` in the page's text
  record Block(String caption, String language, String content, int start) {
    /// Returns the name of the file that the block shows in full, which a caption gives by ending
    /// in the quoted name and a colon.
    Optional<String> fileName() {
      return FILE_NAME.matcher(caption).results().map(name -> name.group(1)).findFirst();
    }

    /// Returns the file of the repository that the block quotes, which the caption `<!-- excerpt:
    /// PATH -->` gives.
    Optional<String> excerptOf() {
      return EXCERPT.matcher(caption).results().map(path -> path.group(1)).findFirst();
    }

    /// Whether the block's commands take too long to run in a test.
    boolean isSlow() {
      return caption.equals("<!-- slow -->");
    }
  }

  /// Reads the README, every page under `docs`, and the pages beside the code.
  static List<Page> all() {
    try (var docs = Files.walk(AllModels.HOME.resolve("docs"))) {
      var pages =
          docs.filter(file -> file.toString().endsWith(".md"))
              .map(file -> AllModels.HOME.relativize(file).toString());
      var others =
          Stream.of(
              "README.md",
              "kernel/README.md",
              "kernel/CHANGING.md",
              "checker/README.md",
              "checker/engine/README.md",
              "checker/examples/README.md",
              "checker/lab/README.md",
              "checker/page/README.md",
              "checker/runtime/README.md",
              "checker/tla/README.md",
              "checker/tools/README.md",
              "spec/differences.md",
              "spec/phases.md",
              "checker/tools/bench.md",
              "spec/findings.md",
              "spec/coverage/COVERAGE.md",
              "spec/omissions.md",
              "checker/examples/src/test/java/tern/examples/microraft/README.md",
              "checker/studies/grpc/README.md",
              "checker/studies/kafka/README.md",
              "checker/studies/jgroups-raft/README.md");
      return Stream.concat(others, pages).sorted().map(file -> read(Path.of(file))).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Page read(Path file) {
    return new Page(file, TextFiles.read(AllModels.HOME.resolve(file)));
  }

  List<Block> blocks() {
    return BLOCK
        .matcher(text)
        .results()
        .map(block -> {
          var before = text.substring(0, block.start()).stripTrailing();
          var caption = before.substring(before.lastIndexOf('\n') + 1);
          return new Block(
              caption, block.group("language"), block.group("content"), block.start("content"));
        })
        .toList();
  }

  /// Returns the text without its code blocks.
  String prose() {
    return BLOCK.matcher(text).replaceAll("");
  }

  @Override
  public String toString() {
    return file.toString();
  }
}
