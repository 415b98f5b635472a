package tern.checker.ceph.format;

import java.util.ArrayList;
import java.util.List;
import tern.checker.binding.report.TraceConclusion;
import tern.checker.ceph.describe.InFlight;
import tern.checker.ceph.describe.Participant;
import tern.checker.ceph.describe.StepDescription;
import tern.checker.ceph.describe.TraceDescription;
import tern.harness.Plain;

/// Writes a described trace ([TraceDescription]) as a Mermaid `sequenceDiagram`, for Markdown. A
/// message is drawn at the step that receives it.
public final class Mermaid {
  private static final String SPECIAL = ";#%<&";

  private Mermaid() {}

  public static String of(TraceDescription story, TraceConclusion ending) {
    StringBuilder out = new StringBuilder("sequenceDiagram\n");
    story.nodes().forEach(node -> line(out, "participant " + named(node)));
    boolean loops = story.forEver().orElse(story.scenes().size()) < story.scenes().size();
    for (StepDescription scene : story.scenes()) {
      if (loops && scene.number() - 1 == story.forEver().getAsInt()) {
        line(out, "loop forever");
      }
      InFlight arrival = scene.arrival();
      if (arrival != null) {
        String arrow = scene.fate() == StepDescription.Fate.DIED ? "-x" : "->>";
        line(
            out, word(arrival.from()) + arrow + word(scene.actor()) + ": " + text(arrival.title()));
      }
      List<String> note = new ArrayList<>(List.of(scene.number() + " " + scene.title()));
      note.addAll(scene.changes());
      line(
          out,
          "Note over "
              + word(scene.actor())
              + ": "
              + String.join("<br/>", note.stream().map(Mermaid::text).toList()));
    }
    if (loops) {
      note(out, story, "∞ the state is the same as " + place(story.forEver().getAsInt()));
      line(out, "end");
    } else if (story.forEver().isPresent()) {
      note(out, story, "∞ from here on, nothing more happens");
    }
    if (ending.bad()) {
      note(out, story, ending.headline());
      ending.uncheckedSteps().forEach(step -> note(out, story, step));
    }
    return out.toString();
  }

  private static String place(int steps) {
    return steps == 0 ? "at the start" : "after step " + steps;
  }

  /// Appends a note that spans all nodes.
  private static void note(StringBuilder out, TraceDescription story, String text) {
    Participant first = story.nodes().getFirst();
    Participant last = story.nodes().getLast();
    String over = first.equals(last) ? word(first) : word(first) + "," + word(last);
    line(out, "Note over " + over + ": " + text(text));
  }

  private static void line(StringBuilder out, String line) {
    out.append("    ").append(line).append('\n');
  }

  /// Replaces each character that is special to Mermaid with its numeric escape, such as `#59;`.
  /// Mermaid ends a text at `;`, reads `%%` as a comment or a directive, and reads the rest as
  /// HTML.
  private static String text(String text) {
    StringBuilder escaped = new StringBuilder();
    for (char c : Plain.of(text).toCharArray()) {
      if (SPECIAL.indexOf(c) >= 0) {
        escaped.append('#').append((int) c).append(';');
      } else {
        escaped.append(c);
      }
    }
    return escaped.toString();
  }

  /// Returns the declaration of a participant, with an alias if its name is not a single word.
  private static String named(Participant node) {
    String name = node.toString();
    return word(node).equals(name) ? name : word(node) + " as " + text(name);
  }

  /// Returns the node's name as a Mermaid identifier.
  private static String word(Participant node) {
    return node.toString().replaceAll("\\W", "_");
  }
}
