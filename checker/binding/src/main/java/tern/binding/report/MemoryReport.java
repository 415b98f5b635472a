package tern.binding.report;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import tern.engine.explore.StateGraph;
import tern.engine.store.Footprint;
import tern.engine.text.Text;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/// The memory usage of an exploration, as text and as JSON.
public final class MemoryReport {

  /// The number of leading entries of `parts` that measure the storage of states. These entries are
  /// the visited set, the index and the paths, which all grow with the number of states.
  private static final int OF_STATES = 3;

  private final List<Footprint> parts;
  private final long states;
  private final long heap;
  private final OptionalLong peakResidentSet;

  /// Measures the memory in use. Triggers a garbage collection.
  public MemoryReport(StateGraph<?, ?> graph) {
    this.parts = graph.footprints();
    this.states = graph.extent().size();
    System.gc();
    this.heap = Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    this.peakResidentSet = ResidentSet.peak();
  }

  private long bytesOfStates() {
    return parts.stream().limit(OF_STATES).mapToLong(Footprint::bytes).sum();
  }

  private double bytesPerState() {
    return (double) bytesOfStates() / states;
  }

  public List<String> lines() {
    var table = new TextTable(1);
    table.add("  ", "number", "bytes");
    for (var part : parts) {
      table.add("  " + part.part(), Units.number(part.entries()), Units.number(part.bytes()));
    }
    var lines = new ArrayList<>(table.lines());
    lines.add(
        Text.format(
            "  visited set, index and paths: %.1f bytes per state; heap in use: %s%s",
            bytesPerState(),
            Units.bytes(heap),
            peakResidentSet.isEmpty()
                ? ""
                : "; peak resident set: " + Units.bytes(peakResidentSet.getAsLong())));
    return lines;
  }

  public JsonNode json() {
    var json = JsonNodeFactory.instance.objectNode();
    var list = json.putArray("parts");
    for (var part : parts) {
      list.addObject()
          .put("part", part.part())
          .put("number", part.entries())
          .put("bytes", part.bytes());
    }
    json.put("bytesPerState", Math.round(bytesPerState() * 100) / 100.0);
    json.put("heap", heap);
    peakResidentSet.ifPresent(bytes -> json.put("peakResidentSet", bytes));
    return json;
  }
}
