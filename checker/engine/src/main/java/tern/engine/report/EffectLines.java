package tern.engine.report;

import java.util.ArrayList;
import java.util.List;

/// The lines about the effects of one step. Consecutive sends of one message share a line.
public final class EffectLines {
  private final List<String> lines = new ArrayList<>();

  /// The last message that was sent, the index of its line, and the receivers in that line.
  private String message = "";

  private int index;
  private final List<String> receivers = new ArrayList<>();

  public void add(String line) {
    lines.add(line);
  }

  public void addSend(String sent, String receiver) {
    if (receivers.isEmpty() || !sent.equals(message) || receivers.contains(receiver)) {
      message = sent;
      index = lines.size();
      receivers.clear();
      lines.add("");
    }
    receivers.add(receiver);
    lines.set(index, "sends " + message + " to " + String.join(", ", receivers));
  }

  public List<String> toList() {
    return List.copyOf(lines);
  }
}
