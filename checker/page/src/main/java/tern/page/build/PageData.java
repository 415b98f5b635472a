package tern.page.build;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import tern.checker.binding.userclass.ClassBinding;
import tern.checker.binding.userclass.ClassPath;
import tern.checker.binding.userclass.Examples;
import tern.checker.ceph.describe.Actions;
import tern.checker.ceph.model.Manifest;
import tern.checker.ceph.model.Manifest.Entry;
import tern.checker.ceph.model.Manifest.Protocol;
import tern.checker.ceph.model.ModelFile;
import tern.checker.cli.ModelOptions;
import tern.checker.cli.lesson.Course;
import tern.checker.tools.docs.ActionSources;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Collects the page's static data: lessons, models, findings, the source locations of actions, and
/// the glossary.
public final class PageData {
  static final String LESSONS = "checker/page/src/main/lessons";

  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
  private static final JsonMapper MAPPER = JsonMapper.builder().build();

  private final Path home;
  private final Manifest manifest;

  private PageData(Path home) {
    this.home = home;
    this.manifest = Manifest.read(home.resolve("spec/models/manifest.json"));
  }

  /// Returns all of the page's static data as one JSON object.
  ///
  /// @param home the root of the repository
  static ObjectNode of(Path home) {
    var data = new PageData(home);
    return course(home)
        .data()
        .set("models", data.models())
        .set("findings", MAPPER.valueToTree(Exercise.all(home)))
        .set("actions", data.actions())
        .set("glossary", Glossary.read(home.resolve("docs/glossary.md")));
  }

  /// Checks and returns the built-in lessons: the textbook's with letters, and Ceph's with numbers.
  public static Course course(Path home) {
    var course =
        new Course(
            null,
            (name, set) ->
                Examples.NAMES.contains(name)
                    ? ClassBinding.load(name, new ClassPath("", List.of()), set)
                    : ModelOptions.with(name, set));
    add(course, home.resolve(LESSONS).resolve("textbook"), i -> Character.toString('A' + i));
    add(course, home.resolve(LESSONS), i -> String.valueOf(i + 1));
    return course;
  }

  private static void add(Course course, Path directory, IntFunction<String> label) {
    try (var all = Files.list(directory)) {
      var files = all.filter(it -> it.toString().endsWith(".md")).sorted().toList();
      for (int i = 0; i < files.size(); i++) {
        course.add(files.get(i), label.apply(i));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private ArrayNode models() {
    var models = JSON.arrayNode();
    for (var entry : manifest.models()) {
      var file = ModelFile.find(home.resolve("spec/models"), entry.name());
      var repairs = JSON.objectNode();
      violations(entry).forEach(it -> repairs.put(it.property(), it.repair()));
      models
          .addObject()
          .put("name", entry.name())
          .put("purpose", entry.purpose())
          .put("config", Course.constants(file))
          .set("repairs", repairs);
    }
    return models;
  }

  private static Stream<Manifest.Violation> violations(Entry entry) {
    return Optional.ofNullable(entry.protocols().get(Protocol.SEED)).stream()
        .flatMap(expected -> expected.violations().stream());
  }

  /// Returns the location of each action in the spec, in the kernel and in Ceph.
  private ArrayNode actions() {
    var sources = ActionSources.read(home);
    var actions = JSON.arrayNode();
    Actions.all()
        .forEach(action -> {
          var source = sources.of(action.name());
          actions
              .addObject()
              .put("name", action.name())
              .put("module", source.module())
              .put("method", source.method())
              .put("ceph", String.join(", ", source.ceph()));
        });
    return actions;
  }
}
