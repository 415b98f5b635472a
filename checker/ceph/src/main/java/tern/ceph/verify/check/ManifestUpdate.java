package tern.ceph.verify.check;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import tern.binding.report.CaseVerdict;
import tern.ceph.model.file.Manifest;
import tern.ceph.model.file.Manifest.Entry;
import tern.ceph.model.file.Manifest.Protocol;
import tern.engine.text.Text;
import tern.support.AtomicFile;
import tern.support.TextFiles;
import tern.support.UserError;
import tools.jackson.databind.json.JsonMapper;

/// The change that `tern check --accept` makes to `manifest.json`. It takes only the cases in which
/// [nothing but the graph has changed][CaseReport#onlyGraphChanged].
public final class ManifestUpdate {
  private final Path file;
  private final Manifest manifest;
  private final boolean kernelOnly;

  /// The new JSON text of each value, by its JSON pointer.
  private final Map<String, String> values = new HashMap<>();

  /// The cases that agree with the updated manifest, such as `cancel seed`.
  private final Set<String> settled = new HashSet<>();

  private final List<String> keptHashes = new ArrayList<>();
  private int accepted;

  /// Prepares the update.
  ///
  /// @param kernelOnly whether the user has chosen to trust hashes that TLC has not confirmed
  public ManifestUpdate(Path file, List<CaseReport> reports, boolean kernelOnly) {
    this.file = file;
    this.manifest = Manifest.read(file);
    this.kernelOnly = kernelOnly;
    for (var report : reports) {
      if (report.verdict() == CaseVerdict.AS_EXPECTED
          || (report.onlyGraphChanged() && accept(report))) {
        settled.add(name(report));
      }
    }
  }

  private static String name(CaseReport report) {
    return report.work().head().model() + " " + report.work().head().protocol();
  }

  /// Notes the new values of a case, and returns whether it then agrees with the manifest.
  private boolean accept(CaseReport report) {
    accepted++;
    var head = report.work().head();
    int index = manifest.models().stream().map(Entry::name).toList().indexOf(head.model());
    var pointer = "/models/" + index + "/" + head.protocol();
    values.put(pointer + "/distinct", Long.toString(report.kernel().distinct()));
    values.put(pointer + "/transitions", Long.toString(report.kernel().transitions()));
    values.put(pointer + "/depth", Integer.toString(report.kernel().depth()));
    var hash = report.graphHash();
    var former = Objects.requireNonNull(report.work().expected()).graphHash();
    if (hash.equals(former)) {
      return true;
    } else if (!report.equal() && (hash.isEmpty() || former.isEmpty() || !kernelOnly)) {
      keptHashes.add(name(report));
      return false;
    }
    values.put(pointer + "/graphHash", '"' + hash + '"');
    return true;
  }

  /// Whether a case agrees with the updated manifest.
  public boolean settles(CaseReport report) {
    return settled.contains(name(report));
  }

  /// Replaces the values in the file, and keeps its layout.
  public void write() {
    if (values.isEmpty()) {
      return;
    }
    try (var draft = AtomicFile.of(file, updated(TextFiles.read(file)))) {
      AtomicFile.publish(List.of(draft));
    } catch (IOException e) {
      throw new UserError("cannot write " + file + ": " + TextFiles.reason(e), e);
    }
  }

  private String updated(String text) {
    var updated = new StringBuilder();
    int copied = 0;
    try (var parser = JsonMapper.shared().createParser(text.toCharArray())) {
      for (var token = parser.nextToken(); token != null; token = parser.nextToken()) {
        var value = values.get(parser.streamReadContext().pathAsPointer().toString());
        if (value != null && token.isScalarValue()) {
          updated
              .append(text, copied, (int) parser.currentTokenLocation().getCharOffset())
              .append(value);
          parser.finishToken();
          copied = (int) parser.currentLocation().getCharOffset();
        }
      }
    }
    return updated.append(text, copied, text.length()).toString();
  }

  /// Returns sentences that say what was written, and what is left to check.
  ///
  /// @param command the command that runs Tern
  /// @param maxNames the number of cases to name in one list
  public List<String> sentences(String command, int maxNames) {
    if (accepted == 0) {
      return List.of("Nothing was accepted: the manifest is unchanged.");
    }
    var sentences = new ArrayList<String>();
    sentences.add(
        "Accepted %s. Review the change with: git diff spec/models/manifest.json"
            .formatted(Text.count(accepted, "case")));
    if (kernelOnly) {
      sentences.add(
          "The new values are the kernel's alone: TLC has not compared them with the spec.");
    }
    if (!keptHashes.isEmpty()) {
      sentences.add(
          "These cases keep their hashes, until the spec confirms the new ones, for a large model with --large: %s."
              .formatted(names(keptHashes, maxNames)));
    }
    var left = casesLeft();
    if (!left.isEmpty()) {
      sentences.add(
          "Unless an earlier run has done so, check the other cases (--verbose names all):");
    }
    left.forEach((options, cases) ->
        sentences.add(
            "  %s check%s --accept  # %s".formatted(command, options, names(cases, maxNames))));
    return List.copyOf(sentences);
  }

  /// Returns the manifest's other cases, by the options with which `check` selects them.
  private Map<String, List<String>> casesLeft() {
    var left = new LinkedHashMap<String, List<String>>();
    for (var entry : manifest.models()) {
      for (var protocol : Protocol.values()) {
        var name = entry.name() + " " + protocol;
        if (entry.protocols().containsKey(protocol) && !settled.contains(name)) {
          left.computeIfAbsent(options(entry, protocol), _ -> new ArrayList<>()).add(name);
        }
      }
    }
    return left;
  }

  private static String options(Entry entry, Protocol protocol) {
    var reef = protocol == Protocol.REEF ? " --protocol reef" : "";
    return switch (entry.size()) {
      case DEFAULT -> reef;
      case ALL -> " --all";
      case LARGE -> " --large" + reef;
    };
  }

  private static String names(List<String> cases, int max) {
    var more = cases.size() > max ? " and " + (cases.size() - max) + " more" : "";
    return String.join(", ", cases.stream().limit(max).toList()) + more;
  }
}
