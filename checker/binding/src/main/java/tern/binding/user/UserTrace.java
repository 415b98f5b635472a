package tern.binding.user;

import static java.util.stream.Collectors.joining;

import java.util.List;
import tern.binding.Detail;
import tern.binding.TraceView;
import tern.binding.report.Mermaid;
import tern.checker.engine.Path;
import tern.engine.page.PageTrace;
import tern.engine.report.Paper;
import tern.engine.report.TraceEnd;
import tern.harness.Walk;
import tern.tla.trace.NdjsonTrace;
import tern.tla.trace.TraceHeader;
import tools.jackson.databind.node.ObjectNode;

/// A trace of the protocol in a user's protocol, with the text that explains how the trace ends.
///
/// @param conclusion the lines printed under the trace's sequence diagram
record UserTrace(
    UserBinding binding,
    Path<Object, Object> path,
    TraceEnd end,
    boolean violates,
    List<String> conclusion)
    implements TraceView {
  /// The beginning of the line in which the fuzzer says how to replay a schedule in Java. The page
  /// omits that line.
  private static final String REPLAY_HINT = "Again: .replay(";

  /// Returns a trace that ends in a violation.
  static UserTrace violating(
      UserBinding binding, Path<Object, Object> path, TraceEnd end, List<String> conclusion) {
    return new UserTrace(binding, path, end, /* violates= */ true, conclusion);
  }

  private Walk<Object, Object, Object, Object> walk() {
    return Walk.along(binding.system(), path).upToException(String.join("\n", conclusion));
  }

  @Override
  public int length() {
    return path.length();
  }

  @Override
  public List<ObjectNode> steps() {
    return path.steps().stream()
        .map(step -> NdjsonTrace.step(UserSteps.call(step.event())))
        .toList();
  }

  @Override
  public String diagram(Paper paper, Detail detail) {
    return walk().diagram(end, paper)
        + conclusion.stream().map(line -> line + "\n").collect(joining());
  }

  @Override
  public String mermaid() {
    return Mermaid.of(walk().sequence(end), conclusion);
  }

  @Override
  public String ndjson() {
    return new UserTraceFile(binding).ndjson(head(), path, end);
  }

  @Override
  public String itf() {
    return new UserTraceFile(binding).itf(head(), path, end);
  }

  private TraceHeader head() {
    var violation = conclusion.stream().filter(it -> it.startsWith("✗ ")).findFirst();
    return violation.map(binding.head()::withEnding).orElseGet(binding::head);
  }

  @Override
  public ObjectNode page() {
    return TraceView.pageData(
        UserPage.heading(binding),
        PageTrace.json(
            binding.system(),
            binding.properties(),
            binding.name(),
            UserPage.settings(binding),
            path,
            end,
            conclusion.stream().filter(it -> !it.startsWith(REPLAY_HINT)).toList()));
  }
}
