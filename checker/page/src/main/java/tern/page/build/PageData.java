package tern.page.build;

import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import tern.checker.docs.ActionSources;
import tern.checker.lesson.Lesson;
import tern.checker.model.Manifest;
import tern.checker.model.Manifest.Entry;
import tern.checker.model.Manifest.Protocol;
import tern.checker.model.ModelFile;
import tern.words.codec.ConstantLines;
import tern.words.codec.ModelCodec;
import tern.words.story.Actions;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Collects the page's static data: lessons, models, findings, the source locations of actions, and
/// the glossary.
final class PageData {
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
    return JSON.objectNode()
        .set("models", data.models())
        .set("lessons", MAPPER.valueToTree(Lesson.all(home)))
        .set("findings", MAPPER.valueToTree(Exercise.all(home)))
        .set("actions", data.actions())
        .set("glossary", Glossary.read(home.resolve("docs/glossary.md")));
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
          .put("config", ConstantLines.write(file.config().constants(), ModelCodec.DEFAULTS))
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
