package tern.page.build;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import tern.binding.load.ClassPath;
import tern.binding.load.Examples;
import tern.binding.user.ClassBinding;
import tern.ceph.findings.Findings;
import tern.ceph.model.file.Manifest;
import tern.ceph.model.file.Manifest.Protocol;
import tern.ceph.model.file.ModelFile;
import tern.ceph.model.file.SpecActions;
import tern.ceph.trace.describe.Actions;
import tern.cli.command.ModelOptions;
import tern.cli.teach.lesson.Course;
import tern.tools.docs.KernelMethods;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Collects the page's static data: lessons, models, findings, the source locations of actions, and
/// the glossary.
public final class PageData {
  private static final String LESSONS = "checker/page/src/main/lessons";

  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

  private PageData() {}

  /// Returns all of the page's static data as one JSON object.
  ///
  /// @param home the root of the repository
  static ObjectNode of(Path home) {

    var spec = home.resolve("spec");
    var exercises =
        new ExerciseBuilder(spec, Findings.of(spec))
            .build(home.resolve(LESSONS + "/exercises.json"));
    return course(home)
        .data()
        .set("models", models(spec.resolve("models")))
        .set("findings", JsonMapper.shared().valueToTree(exercises))
        .set("actions", actions(home))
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
    files(home.resolve(LESSONS).resolve("former")).forEach(course::addStates);
    files(home.resolve(LESSONS).resolve("free-play")).forEach(course::addStates);
    return course;
  }

  private static void add(Course course, Path directory, IntFunction<String> label) {
    var files = files(directory);
    for (int i = 0; i < files.size(); i++) {
      course.add(files.get(i), label.apply(i));
    }
  }

  private static List<Path> files(Path directory) {
    try (var all = Files.list(directory)) {
      return all.filter(it -> it.toString().endsWith(".md")).sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static ArrayNode models(Path directory) {
    var models = JSON.arrayNode();
    for (var entry : Manifest.read(directory.resolve("manifest.json")).models()) {
      var file = ModelFile.find(directory, entry.name());
      var model = models.addObject().put("name", entry.name()).put("purpose", entry.purpose());
      var repairs = model.put("config", Course.constants(file)).putObject("repairs");
      var expected = entry.protocols().get(Protocol.SEED);
      if (expected != null) {
        expected.violations().forEach(it -> repairs.put(it.property(), it.repair()));
      }
    }
    return models;
  }

  /// Returns the location of each action in the spec, in the kernel and in Ceph.
  private static ArrayNode actions(Path home) {
    var spec = SpecActions.read(home.resolve("spec"));
    var kernel = KernelMethods.read(home);
    var actions = JSON.arrayNode();
    for (var action : Actions.all()) {
      var inSpec = spec.get(action.name());
      var inKernel = kernel.get(action.name());
      actions
          .addObject()
          .put("name", action.name())
          .put("module", inSpec == null ? "" : inSpec.module())
          .put("method", inKernel == null ? "" : inKernel.type() + "." + inKernel.name())
          .put("ceph", inSpec == null ? "" : String.join(", ", inSpec.ceph()));
    }
    return actions;
  }
}
