package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.harness.Actor;
import tern.harness.ActorSystem;
import tern.harness.Actors;
import tern.harness.Address;
import tools.jackson.databind.json.JsonMapper;

/// Tests what the commands say about the effect of `--drop-stale`.
final class DropStaleTest {
  @TempDir Path directory;

  /// An actor that sends itself two equal sets in different orders, and ignores both.
  public record Echo(boolean invariant, boolean deadlock, boolean ordered)
      implements ActorSystem<Set<Integer>> {
    public Echo() {
      this(false, false, false);
    }

    private record Sender(boolean reverses) implements Actor<Integer, Set<Integer>> {
      @Override
      public Integer start(Context<Set<Integer>> me) {
        return 0;
      }

      @Override
      public void steps(Integer sent, Steps<Integer, Set<Integer>> steps) {
        if (sent < 2) {
          steps.add(
              "Send",
              me -> {
                var order = reverses && sent == 1 ? List.of(2, 1) : List.of(1, 2);
                me.send(me.self(), new LinkedHashSet<>(order));
                return sent + 1;
              });
        }
      }

      @Override
      public Integer receive(
          Integer sent, Address from, Set<Integer> set, Context<Set<Integer>> me) {
        return me.ignore();
      }
    }

    @Override
    public void define(Actors<Set<Integer>> system) {
      system.add("echo", new Sender(ordered));
      if (ordered) {
        system.ordered();
      }
      if (invariant) {
        system.always("True", _ -> true);
      }
      if (deadlock) {
        system.noDeadlock();
      }
    }
  }

  private MainTest.Outcome tern(int status, String command, String options) {
    var line = "%s %s --drop-stale %s".formatted(command, Echo.class.getName(), options);
    return MainTest.tern(status, line.strip(), directory);
  }

  @Test
  void theOptionIsRefusedIfItWouldSkipEveryProperty() {
    for (var command : List.of("explore", "check")) {
      var error = tern(2, command, "--set deadlock=true").err();
      assertTrue(error.contains("NoDeadlock") && error.lines().count() == 1, error);
      var _ = tern(0, command, "--set deadlock=true --set invariant=true --skip NoDeadlock");
    }
  }

  @Test
  void aSummaryNamesAnUncheckedPropertyOnce() throws IOException {
    var options = "--set deadlock=true --set invariant=true --max-depth 1 --junit-xml TMP/r.xml";
    var out = tern(2, "check", options).out();
    var summary = out.lines().filter(it -> it.contains("incomplete:")).findFirst().orElseThrow();
    assertTrue(summary.endsWith("; not decided: True, NoDeadlock"), summary);
    var report = Files.readString(directory.resolve("r.xml"));
    assertTrue(report.contains("<skipped message=\"not checked"), report);
    assertFalse(report.contains("message=\"\""), report);
  }

  @Test
  void theJsonSaysThatTheRoundsHaveGivenWay() {
    var json =
        JsonMapper.shared()
            .readTree(tern(0, "explore", "--set ordered=true --set invariant=true --json").out());
    assertEquals("{\"dropped\":false,\"round\":0}", json.get("staleMessages").toString());
  }

  @Test
  @Tag("exhaustive")
  void aReductionThatTheComparisonWouldRefuseIsAdvisedWithItsRemedy() {
    var command = "check paxos --set acceptors=7 --time 1s";
    assertTrue(MainTest.tern(2, command, directory).err().contains("--kernel-only"));
    var error = MainTest.tern(2, command + " --kernel-only", directory).err();
    assertTrue(error.contains("--symmetry") && !error.contains("--kernel-only"), error);
  }
}
