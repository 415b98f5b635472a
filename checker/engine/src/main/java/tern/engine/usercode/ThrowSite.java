package tern.engine.usercode;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The place in a user's code from which an exception comes. Two exceptions of one class are the
/// same violation if they have the same origin, whatever their messages.
public final class ThrowSite {
  /// The exceptions that HotSpot throws without a stack trace once the code is compiled. Their
  /// origin would depend on the timing of the compiler, so they have none.
  private static final Set<Class<?>> IMPLICIT =
      Set.of(
          NullPointerException.class,
          ArithmeticException.class,
          ArrayIndexOutOfBoundsException.class,
          ArrayStoreException.class,
          ClassCastException.class);

  private static final Pattern LIBRARY =
      Pattern.compile(
          "(java|jdk|sun|kotlin|scala|junit|io\\.vavr|com\\.google\\.common"
              + "|org\\.(junit|opentest4j|assertj|hamcrest|testng))\\..*");

  /// The names of methods that are likely to throw on behalf of their caller.
  private static final Pattern HELPER =
      Pattern.compile("(assert|check|ensure|expect|fail|require|verify)([A-Z_].*)?");

  private static final Pattern SUFFIX =
      Pattern.compile("(throws \\S*) at \\S+:-?\\d+(, from .*)?$");
  private static final int MAX_CAUSES = 10;
  private static final int MAX_FRAMES = 4;

  /// The number of innermost frames of an overflow that may belong to a call from the recursion.
  private static final int FRAMES_BEYOND_RECURSION = 200;

  private ThrowSite() {}

  /// Returns an exception's origin as the end of a violation's name, such as ` at Server.java:25`.
  /// Returns an empty string if the origin is unknown, or differs between the first failure and
  /// later ones, as it does for a class that cannot be initialised.
  public static String of(Throwable e) {
    var root =
        Stream.iterate(e, it -> it != null, Throwable::getCause)
            .limit(MAX_CAUSES)
            .toList()
            .getLast();
    var frames =
        IMPLICIT.contains(root.getClass()) || e instanceof LinkageError
            ? List.<StackTraceElement>of()
            : frames(root);
    return frames.isEmpty()
        ? ""
        : frames.stream().map(ThrowSite::place).collect(joining(", from ", " at ", ""));
  }

  /// Returns a violation's name without the origin that [#of] has added, if any.
  public static String without(String name) {
    return SUFFIX.matcher(name).replaceFirst("$1");
  }

  /// Returns the innermost stack frame outside libraries, and its callers for as long as the frame
  /// is an assertion helper. For a stack overflow, which can strike in any frame of a recursion,
  /// returns the repeated frame that sorts first.
  public static List<StackTraceElement> frames(Throwable e) {
    var stack = Stream.of(e.getStackTrace());
    if (e instanceof StackOverflowError) {
      var seen = new HashSet<StackTraceElement>();
      return outsideLibraries(stack.filter(it -> !seen.add(it)))
          .sorted(Comparator.comparing(ThrowSite::place))
          .limit(1)
          .toList();
    }
    var frames = new ArrayList<StackTraceElement>();
    for (var frame : outsideLibraries(stack).limit(MAX_FRAMES).toList()) {
      frames.add(frame);
      if (!HELPER.matcher(frame.getMethodName()).matches()) {
        break;
      }
    }
    return List.copyOf(frames);
  }

  /// Whether a stack has overflowed because a value is nested too deeply: the recursion is Tern's
  /// own, or that of `equals` or `hashCode`.
  public static boolean isOfDeepValue(StackOverflowError e) {
    var seen = new HashSet<StackTraceElement>();
    var outer = Stream.of(e.getStackTrace()).skip(FRAMES_BEYOND_RECURSION);
    var repeated = outsideLibraries(outer.filter(it -> !seen.add(it))).toList();
    return !repeated.isEmpty()
        && repeated.stream()
            .allMatch(it ->
                it.getClassName().startsWith("tern.engine.")
                    || it.getMethodName().matches("equals|hashCode"));
  }

  /// Leaves out repeated frames and those of libraries.
  public static Stream<StackTraceElement> outsideLibraries(Stream<StackTraceElement> stack) {
    return stack.distinct().filter(it -> !LIBRARY.matcher(it.getClassName()).matches());
  }

  private static String place(StackTraceElement frame) {
    return frame.getFileName() == null || frame.getLineNumber() < 0
        ? frame.getClassName() + "." + frame.getMethodName() + ":0"
        : frame.getFileName() + ":" + frame.getLineNumber();
  }
}
