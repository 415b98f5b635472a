package tern.support;

import java.util.ArrayList;
import java.util.List;
import tern.engine.explore.EarlyStop;

/// The violations of a command that reports only at its end. They are printed on standard error as
/// soon as the search turns out to be large, or when a signal interrupts the command.
public final class FoundSoFar {
  private final List<String> texts = new ArrayList<>();

  public synchronized void add(String text) {
    texts.add(text);
    Cleanup.atExit(() -> {
      if (Cleanup.interrupted()) {
        print();
      }
    });
  }

  /// Notes the number of states that the search has found.
  public void at(int states) {
    if (states > EarlyStop.SMALL_SEARCH) {
      print();
    }
  }

  private synchronized void print() {
    texts.forEach(text -> System.err.print(StatusLine.CLEAR + text));
    texts.clear();
  }
}
