package tern.harness;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.CurrentViolations;
import tern.checker.engine.Thrown;
import tern.checker.engine.guard.ThrowSite;

/// Finds the step that throws the exception with which a trace ends. A trace keeps only the text of
/// its conclusion, so the steps are tried again, and what they throw is matched with that text.
final class ThrowingStep {
  private final String conclusion;
  private @Nullable Happening found;

  /// Prepares to find the exception whose class, and if possible whose line, `conclusion` names.
  ThrowingStep(String conclusion) {
    this.conclusion = conclusion;
  }

  /// Makes a call of the protocol, and keeps its step if it throws that exception.
  ///
  /// @param event the step's name, unless an actor's handler throws, whose step has its own. That
  ///   step is read from [ActorNodes#THROWING], since the call returns nothing.
  void attempt(String event, int node, Happening.@Nullable Received received, Runnable call) {
    ActorNodes.THROWING.remove(); // it may hold the step of an earlier exception
    try {
      call.run();
    } catch (Throwable e) {
      CurrentViolations.requireViolation(e);
      var thrown = Thrown.ofProtocol(e);
      boolean sameLine =
          ThrowSite.frames(e).stream()
              .anyMatch(it -> conclusion.contains(it.getFileName() + ":" + it.getLineNumber()));
      if (conclusion.contains(e.getClass().getSimpleName()) && (found == null || sameLine)) {
        var handler = ActorNodes.THROWING.get();
        var name = handler == null ? event : StableText.labelled(handler);
        found = new Happening(name, node, received, List.of(thrown.name()), List.of());
      }
    }
  }

  Optional<Happening> found() {
    return Optional.ofNullable(found);
  }
}
