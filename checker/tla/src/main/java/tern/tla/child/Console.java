package tern.tla.child;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tern.tla.child.tree.TlcErrors;
import tern.tla.wire.Remark;
import tlc2.output.EC;

/// TLC's standard output. It discards everything except the warnings, and the last errors, which
/// explain a failure for which TLC returns no error code.
final class Console extends PrintStream {
  private static final String ERROR = "Error: ";
  private static final int KEPT = 2;
  private static final Deque<String> ERRORS = new ConcurrentLinkedDeque<>();

  /// Matches a warning of TLC or of its parser, without the advice on TLC's options.
  private static final Pattern WARNING =
      Pattern.compile("(?s)(?:Warning|!! WARNING): (.*?)\\.?\\s*(?:\\(Use the -nowarning.*)?");

  /// The warnings about Tern's own options, or that [RemarkFinder] words better.
  private static final Set<Integer> IGNORED =
      Set.of(EC.TLC_ENVIRONMENT_JVM_GC, EC.TLC_FEATURE_LIVENESS_CONSTRAINTS);

  /// Matches the warning that a PlusCal algorithm does not match its checksum.
  private static final Pattern OUTDATED =
      Pattern.compile("The PlusCal algorithm .*?in module (\\S+) .*");

  private static final Queue<String> WARNINGS = new ConcurrentLinkedQueue<>();

  Console() {
    super(OutputStream.nullOutputStream(), /* autoFlush= */ false, StandardCharsets.UTF_8);
  }

  @Override
  public void println(@Nullable String message) {
    // The heading of a counterexample is printed as an error too.
    if (message != null && message.startsWith(ERROR) && !message.strip().endsWith(":")) {
      ERRORS.addLast(message.substring(ERROR.length()).strip().replaceAll("\\s+", " "));
      if (ERRORS.size() > KEPT) {
        ERRORS.pollFirst();
      }
    }
    var warning = WARNING.matcher(String.valueOf(message));
    if (warning.matches() && !IGNORED.contains(Messages.takeLastCode())) {
      String text = warning.group(1).replaceAll("\\s+", " ");
      WARNINGS.add(text);
    }
  }

  /// Removes the warnings about outdated PlusCal checksums, and returns the names of their modules.
  static List<String> takeOutdatedModules() {
    var modules =
        WARNINGS.stream()
            .map(OUTDATED::matcher)
            .filter(Matcher::matches)
            .map(it -> it.group(1))
            .distinct()
            .toList();
    WARNINGS.removeIf(OUTDATED.asMatchPredicate());
    return modules;
  }

  /// Returns the warnings since the last call. TLC prints each only once.
  static List<Remark> takeWarnings() {
    List<Remark> taken = new ArrayList<>();
    for (String text = WARNINGS.poll(); text != null; text = WARNINGS.poll()) {
      taken.add(new Remark(Remark.Kind.TLC_WARNING, /* subject= */ "", "TLC warns: " + text));
    }
    return taken;
  }

  /// Returns the last errors since [#forget], on one line.
  static Optional<String> error() {
    return ERRORS.stream().reduce((first, second) -> first + " " + second).map(TlcErrors::simplify);
  }

  static void forget() {
    ERRORS.clear();
  }
}
