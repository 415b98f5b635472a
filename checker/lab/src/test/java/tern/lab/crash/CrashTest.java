package tern.lab.crash;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

final class CrashTest {
  @Test
  void aFailedAssertionGivesItsFunctionAndItsLine() {
    var errors =
        """
        ./src/mds/Some.cc: In function 'void Some::handle(const ref_t<Ack>&, f(int))' thread 7f time 1
        ./src/mds/Some.cc: 12: FAILED ceph_assert(a / b)
        *** Caught signal (Aborted) **
        """;
    var crash = Crash.of("b", errors, 134);
    assertEquals(
        new Crash("b", "Some::handle", "Some.cc: 12: FAILED ceph_assert(a / b)", List.of(), ""),
        crash);
    assertEquals("b aborts in Some::handle", crash.summary());
  }

  @Test
  void aDeathWithoutAnAssertionGivesItsMostTellingLine() {
    var signal = "*** Caught signal (Aborted) **\n 1: abort()\n";
    assertEquals(
        "terminate called after throwing 'e' what(): map::at",
        Crash.of("c1", "terminate called after throwing 'e'\n  what():  map::at\n" + signal, 134)
            .line());
    assertEquals("Caught signal (Aborted)", Crash.of("a", signal, 134).line());
    assertEquals("no library", Crash.of("a", "starting\nno library\n\n", 127).line());
    assertEquals("exit code 1", Crash.of("a", "", 1).line());
  }
}
