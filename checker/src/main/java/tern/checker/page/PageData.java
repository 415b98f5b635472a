package tern.checker.page;

import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import tern.checker.findings.Finding;
import tern.checker.findings.Findings;
import tern.checker.model.Manifest;
import tern.checker.model.Manifest.Entry;
import tern.checker.model.Manifest.Protocol;
import tern.checker.model.Manifest.Size;
import tern.checker.model.ModelFile;
import tern.checker.readme.ActionSources;
import tern.words.Actions;
import tern.words.codec.ModelCodec;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// All that the page shows and the kernel does not know: lessons, models, findings, words.
final class PageData {
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

  private final Path home;
  private final Manifest manifest;

  private PageData(Path home) {
    this.home = home;
    this.manifest = Manifest.read(home.resolve("spec/models/manifest.json"));
  }

  /// The data as the page reads it.
  ///
  /// @param home the top of a clone
  static ObjectNode of(Path home) {
    var data = new PageData(home);
    return JSON.objectNode()
        .set("models", data.models())
        .set("findings", data.findings())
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
          .put("states", states(entry))
          .put("config", file.config().withoutDefaults(ModelCodec.DEFAULTS).text())
          .put("size", entry.size() == Size.LARGE ? "large" : "small")
          .set("repairs", repairs);
    }
    return models;
  }

  /// Under whichever protocol has more of them.
  private static long states(Entry entry) {
    return entry.protocols().values().stream()
        .mapToLong(Manifest.Expected::distinct)
        .max()
        .orElse(0);
  }

  private static Stream<Manifest.Violation> violations(Entry entry) {
    return Optional.ofNullable(entry.protocols().get(Protocol.SEED)).stream()
        .flatMap(expected -> expected.violations().stream());
  }

  /// An exercise for each repair: what comes back without it.
  private ArrayNode findings() {
    var all = Findings.of(home.resolve("spec"));
    var exercises = JSON.arrayNode();
    for (var need : all.needs()) {
      var finding =
          all.all().stream()
              .filter(it -> it.repair() == need.repair())
              .reduce((one, other) -> one.property().equals(need.property()) ? one : other);
      exercises
          .addObject()
          .put("id", need.repair().toString())
          .put("title", finding.map(Finding::consequence).orElse(need.repair().sentence()))
          .put("model", need.model())
          .put("repair", need.repair().toString())
          .put("breach", need.property())
          .put("steps", need.steps())
          .put("sentence", need.repair().sentence())
          .put("component", finding.map(it -> it.source().component().toString()).orElse(""))
          .put("today", finding.map(it -> it.source().today().sentence()).orElse(""))
          .put("seen", finding.map(Finding::seen).orElse(""));
    }
    return exercises;
  }

  /// Where each action is in the spec, in the kernel and in Ceph.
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
