package tern.tla.trace;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tern.engine.text.Shell;
import tern.support.ReadOnly;
import tern.support.UserError;

/// The header of a trace: the model and the settings that produced it.
///
/// @param model the model, or null if the file does not name one
/// @param protocol `seed` (Nautilus), `sound` (Nautilus with all repairs) or `reef`, or null if the
///   file does not name one
/// @param repairs the repairs that are enabled in addition to the protocol's
/// @param set the constants that differ from the model's, as given with `--set`
/// @param violates the property that the trace violates or the assertion that it fails, or null if
///   none is named
/// @param revision the [#REVISION] of Ceph's model that the trace was written for, or
///   [#NO_REVISION]
/// @param config the configuration file of a spec, or null if it is the default one
/// @param ending the line that says what goes wrong in the trace, or null if the file has none
public record TraceHeader(
    @Nullable String model,
    @Nullable String protocol,
    List<String> repairs,
    SortedMap<String, String> set,
    @Nullable String violates,
    int revision,
    @Nullable String config,
    @Nullable String ending) {
  /// The beginning of a line that names a violation.
  private static final String MARK = "✗ ";

  private static final String BY_FILE = "The file reports: ";

  /// The beginning of an ending that TLC has written.
  static final String BY_TLC = "TLC reports: ";

  /// The current revision of Ceph's model. It rises with each release that corrects the model.
  public static final int REVISION = 8;

  /// The revision of a trace whose header names none.
  public static final int NO_REVISION = 0;

  /// The header of a trace from another tool, which says nothing about its model.
  public static final TraceHeader UNKNOWN =
      new TraceHeader(
          /* model= */ null,
          /* protocol= */ null,
          /* repairs= */ List.of(),
          /* set= */ new TreeMap<>(),
          /* violates= */ null);

  /// Returns a trace header that names a protocol but no model.
  ///
  /// @param repairs the repairs to enable in addition to those that `protocol` includes
  public static TraceHeader of(String protocol, String... repairs) {
    return new TraceHeader(null, protocol, List.of(repairs), new TreeMap<>(), null);
  }

  /// Returns the header of a trace of a user's class or spec, which has no protocol or repairs.
  public static TraceHeader ofModel(String model, SortedMap<String, String> set) {
    return new TraceHeader(model, null, List.of(), set, null);
  }

  public TraceHeader {
    repairs = List.copyOf(repairs);
    set = ReadOnly.sorted(new TreeMap<>(set));
  }

  /// Creates a header without a configuration file and without an ending.
  public TraceHeader(
      @Nullable String model,
      @Nullable String protocol,
      List<String> repairs,
      SortedMap<String, String> set,
      @Nullable String violates,
      int revision) {
    this(model, protocol, repairs, set, violates, revision, /* config= */ null, /* ending= */ null);
  }

  /// Creates the header of a new trace. Only a trace of Ceph's model has a protocol and a revision.
  public TraceHeader(
      @Nullable String model,
      @Nullable String protocol,
      List<String> repairs,
      SortedMap<String, String> set,
      @Nullable String violates) {
    this(model, protocol, repairs, set, violates, protocol == null ? NO_REVISION : REVISION);
  }

  public TraceHeader withConfig(@Nullable String file) {
    return new TraceHeader(model, protocol, repairs, set, violates, revision, file, ending);
  }

  /// Returns this header with the first line of a violation's report as its ending.
  public TraceHeader withEnding(String headline) {
    var text = headline.replaceFirst("^" + MARK + "(" + BY_FILE + ")?", "");
    return new TraceHeader(model, protocol, repairs, set, violates, revision, config, text);
  }

  /// Returns the ending as the file's own word, for a reader who cannot confirm it.
  public Optional<String> reportedEnding() {
    return Optional.ofNullable(ending)
        .map(it -> MARK + (it.startsWith(BY_TLC) ? "" : BY_FILE) + it);
  }

  /// Returns the lines for an ending that a replay has not shown; none if the file has no ending.
  public List<String> unconfirmedEnding() {
    return reportedEnding()
        .map(it -> List.of(it, "  The replay has not confirmed this."))
        .orElse(List.of());
  }

  /// Returns the command-line arguments that select this model, protocol, repairs and constants.
  public String words() {
    var words = new StringJoiner(" ").add(Shell.quoted(String.valueOf(model)));
    if (protocol != null) {
      words.add("--protocol").add(protocol);
    }
    repairs.forEach(repair -> words.add("--repair").add(repair));
    set.forEach((name, value) -> words.add("--set").add(Shell.quoted(name + "=" + value)));
    return words.toString();
  }

  /// Parses the `NAME=VALUE` of a `--set` option, and adds it to `changes`.
  public static void addChange(Map<String, String> changes, String change) {
    int equals = change.indexOf('=');
    if (equals < 0) {
      throw new UserError("expected NAME=VALUE, such as MaxPins=2, not " + change);
    }
    changes.put(change.substring(0, equals).strip(), change.substring(equals + 1).strip());
  }
}
