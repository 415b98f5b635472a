package tern.cli.check;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import tern.support.StatusLine;

class ExploreStatusTest {
  private static String shown(int columns, OptionalLong all) {
    var bytes = new ByteArrayOutputStream();
    var line =
        new ExploreStatus(
            new StatusLine(new PrintStream(bytes, true, UTF_8), columns), "late", all);
    line.at(1234, 56, 7890, 12);
    return bytes.toString(UTF_8);
  }

  @Test
  void aTerminalShowsStatesRateQueueDepthMemoryAndTime() {
    var text = shown(200, OptionalLong.of(2468));
    assertTrue(
        text.matches(
            "\\r\\S+late: 1,234 states \\(50%\\), [\\d,]+ per second, 56 queued, depth 12"
                + "(, [\\d.]+ [KMG]iB)?, 0:00"),
        text);
  }

  @Test
  void aLaterRoundIsNamedAndItsRateCountsTheEarlierOnes() {
    var status = new ExploreStatus(new StatusLine(System.err, 0), "late", OptionalLong.empty());
    long second = 1_000_000_000;
    status.beginRound(1);
    assertTrue(status.line(0, 1, 1, 0).startsWith("late: round 1, 0 states"));
    status.at(3000, 56, 7890, 12);
    status.beginRound(2);
    var text = status.line(1000, 56, 12, 2 * second);
    assertTrue(text.startsWith("late: round 2, 1,000 states, 2,000 per second"), text);
  }

  @Test
  void nothingIsShownWithoutATerminal() {
    assertEquals("", shown(0, OptionalLong.empty()));
  }
}
