package tern.engine.usercode;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class ThrowSiteTest {
  private static String origin(Executable code) {
    try {
      code.execute(); // assertThrows would cut this frame's callees out of JUnit's own exceptions
    } catch (Throwable e) {
      return ThrowSite.of(e);
    }
    throw new AssertionError("nothing was thrown");
  }

  private static void check(boolean condition) {
    if (!condition) {
      throw new IllegalStateException();
    }
  }

  private static int ping(int depth) {
    return depth < 0 ? 0 : pong(depth + 1) + 1;
  }

  private static int pong(int depth) {
    return ping(depth + 1) + 1;
  }

  @Test
  void assertionsThroughALibraryOrAHelperDifferByTheirCallers() {
    var first = origin(() -> assertEquals(1, 2));
    assertNotEquals(first, origin(() -> assertEquals(1, 2)));
    assertTrue(first.matches(" at ThrowSiteTest.java:\\d+"), first);
    var helped = origin(() -> check(false));
    assertNotEquals(helped, origin(() -> check(false)));
    assertEquals("P throws E", ThrowSite.without("P throws E" + helped));
  }

  @Test
  void aWrappedExceptionHasTheOriginOfItsCause() {
    var cause = new IllegalStateException();
    assertEquals(ThrowSite.of(cause), origin(() -> CompletableFuture.failedFuture(cause).join()));
  }

  @Test
  void aRecursionHasOneOriginWhereverTheStackEnds() {
    assertEquals(origin(() -> ping(0)), origin(() -> pong(0)));
  }

  @Test
  void anExceptionWhoseStackTraceTheCompilerMayOmitHasNoOrigin() {
    assertEquals("", ThrowSite.of(new NullPointerException()));
  }
}
