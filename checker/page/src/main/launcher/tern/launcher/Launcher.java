package tern.launcher;

/** Starts Tern from tern.jar. It is compiled for Java 11, so that it can refuse an old JDK. */
public final class Launcher {
  private static final int REQUIRED_RELEASE = 25;

  private Launcher() {}

  public static void main(String[] args) {
    int release = Runtime.version().feature();
    if (release < REQUIRED_RELEASE) {
      fail("JDK " + REQUIRED_RELEASE + " or later is needed, but this is Java " + release);
    }
    try {
      Class.forName("tern.cli.JarMain")
          .getMethod("main", String[].class)
          .invoke(null, (Object) args);
    } catch (ReflectiveOperationException | LinkageError e) {
      fail(explain(e));
    }
  }

  /** Describes the innermost cause, since reflection and class initialisation wrap exceptions. */
  private static String explain(Throwable failure) {
    if (failure instanceof ClassNotFoundException) {
      return "tern.jar needs the whole directory lib beside it, but the class "
          + failure.getMessage()
          + " is missing; unpack the distribution again";
    }
    Throwable cause = failure.getCause();
    return cause == null
        ? "cannot start: " + failure.toString().replaceAll("\\s*\\R\\s*", " ")
        : explain(cause);
  }

  private static void fail(String message) {
    System.err.println("tern: " + message);
    System.exit(2);
  }
}
