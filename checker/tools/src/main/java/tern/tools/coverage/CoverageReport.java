package tern.tools.coverage;

import static tern.ceph.model.file.Manifest.Protocol.SEED;
import static tern.ceph.model.file.Manifest.Protocol.SOUND;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import tern.ceph.model.phases.CoverageCell;
import tern.ceph.model.phases.Edge;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// The output of `tern coverage`, as text or JSON: the phase transitions and the cells (pairs of
/// phase and message) that the models reach.
public record CoverageReport(Coverage coverage, Matrix matrix) {

  /// Returns the error messages of this report. First come the disagreements between the measured
  /// coverage and `unreached.json`, the file that explains gaps in coverage. They are followed by
  /// the messages that [#lost] returns.
  public List<String> problems() {
    var problems = new ArrayList<>(matrix.problems());
    problems.addAll(lost());
    return problems;
  }

  /// Checks that the repairs remove no behaviour, and returns an error message for anything that
  /// they remove. Every phase transition, and every pair of phase and received message, that occurs
  /// in the unrepaired protocol (`seed`) must also occur in the repaired one (`sound`).
  ///
  /// Pairs that `unreached.json` lists as `forbidden` are exempt. Phases need no check of their
  /// own, because each is the target of a transition.
  public List<String> lost() {
    var lost = new ArrayList<String>();
    for (var cell : coverage.cells(SEED)) {
      if (!coverage.cells(SOUND).contains(cell) && !matrix.forbids(cell)) {
        lost.add(cell + " is reached under seed, but by no model under sound");
      }
    }
    for (var edge : coverage.edges(SEED)) {
      if (!coverage.edges(SOUND).contains(edge)) {
        lost.add(edge + " is taken under seed, but by no model under sound");
      }
    }
    return lost;
  }

  /// Returns the report as text. Each phase transition and each pair of phase and message has one
  /// line, which names the smallest model that reaches it. The reasons for unreached pairs follow.
  public String text() {
    var text = new StringBuilder();
    for (var edge : edges()) {
      text.append(
          "%-9s %-13s → %-13s %-24s %s%n"
              .formatted(edge.role(), edge.from(), edge.to(), edge.action(), models(edge)));
    }
    text.append('\n');
    matrix
        .cells()
        .forEach((cell, entry) ->
            text.append(
                "%-9s %-25s %-21s %s%n"
                    .formatted(cell.machine(), cell.phase(), cell.messageKind(), models(entry))));
    text.append('\n');
    for (int i = 0; i < matrix.reasons().size(); i++) {
      var reason = matrix.reasons().get(i);
      var label =
          switch (reason.kind()) {
            case BEYOND -> "possible, but beyond the models: ";
            case LARGE -> "in a large model: ";
            case CANNOT, FORBIDDEN -> "";
          };
      text.append("[%s] %s%s%n".formatted(i + 1, label, reason.why()));
    }
    return text.toString();
  }

  /// Returns the report as JSON, one object per line.
  public String json() {
    var text = new StringBuilder();
    for (var edge : edges()) {
      var object =
          JsonMapper.shared()
              .createObjectNode()
              .put("kind", "edge")
              .put("role", edge.role().toString())
              .put("from", edge.from())
              .put("to", edge.to())
              .put("action", edge.action());
      putModels(object, coverage.smallest(SEED, edge), coverage.smallest(SOUND, edge));
      text.append(object).append('\n');
    }
    matrix.cells().forEach((cell, entry) -> text.append(object(cell, entry)).append('\n'));
    return text.toString();
  }

  private ObjectNode object(CoverageCell cell, Matrix.Entry entry) {
    var object =
        JsonMapper.shared()
            .createObjectNode()
            .put("kind", "cell")
            .put("role", cell.machine().toString())
            .put("phase", cell.phase())
            .put("message", cell.messageKind());
    switch (entry) {
      case Matrix.Entry.Reached(var seed, var sound) -> putModels(object, seed, sound);
      case Matrix.Entry.Explained(var number) -> {
        var reason = matrix.reasons().get(number - 1);
        object.put(
            switch (reason.kind()) {
              case BEYOND -> "beyond";
              case LARGE -> "large";
              case CANNOT, FORBIDDEN -> "cannot";
            },
            reason.why());
      }
      case Matrix.Entry.Empty() -> {}
    }
    return object;
  }

  private static void putModels(ObjectNode object, Optional<String> seed, Optional<String> sound) {
    seed.ifPresent(model -> object.put(SEED.toString(), model));
    sound.ifPresent(model -> object.put(SOUND.toString(), model));
  }

  private TreeSet<Edge> edges() {
    var edges = new TreeSet<>(coverage.edges(SEED));
    edges.addAll(coverage.edges(SOUND));
    return edges;
  }

  private String models(Edge edge) {
    return models(coverage.smallest(SEED, edge), coverage.smallest(SOUND, edge));
  }

  private static String models(Matrix.Entry entry) {
    return switch (entry) {
      case Matrix.Entry.Reached(var seed, var sound) -> models(seed, sound);
      case Matrix.Entry.Explained(var number) -> "[" + number + "]";
      case Matrix.Entry.Empty() -> "neither reached nor explained";
    };
  }

  private static String models(Optional<String> seed, Optional<String> sound) {
    if (seed.isPresent() && sound.isPresent()) {
      return seed.get();
    }
    return seed.map(model -> model + " (seed only)")
        .or(() -> sound.map(model -> model + " (sound only)"))
        .orElse("");
  }
}
