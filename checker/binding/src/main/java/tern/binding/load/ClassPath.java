package tern.binding.load;

import java.io.File;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tern.support.TextFiles;
import tern.support.UserError;

/// The class path from which a user's classes are loaded. It has the JVM's syntax: directories and
/// jars, where `lib/*` stands for all jars in `lib`.
///
/// @param text the class path as the user gave it
/// @param resources further directories for resources, such as the root of a source file
public record ClassPath(String text, List<Path> entries, List<Path> resources) {
  private static final String IDENTIFIER =
      "\\p{javaJavaIdentifierStart}\\p{javaJavaIdentifierPart}*";
  private static final Pattern NAME = Pattern.compile(IDENTIFIER + "(?:\\." + IDENTIFIER + ")*");
  private static final Pattern QUALIFIED_CLASS =
      Pattern.compile("(?:" + IDENTIFIER + "\\.)+\\p{Lu}\\p{javaJavaIdentifierPart}*");
  private static final String ALL_JARS = "*";

  /// The class path if the user gives none: the working directory.
  public static final ClassPath DEFAULT = parse(".");

  public ClassPath {
    entries = List.copyOf(entries);
    resources = List.copyOf(resources);
  }

  public ClassPath(String text, List<Path> entries) {
    this(text, entries, List.of());
  }

  public static ClassPath parse(String text) {
    var entries = new ArrayList<Path>();
    for (var entry : text.split(Pattern.quote(File.pathSeparator), -1)) {
      if (entry.equals(ALL_JARS) || entry.endsWith(File.separator + ALL_JARS)) {
        entries.addAll(jars(Path.of(entry.substring(0, entry.length() - 1))));
      } else {
        entries.add(Path.of(entry));
      }
    }
    return new ClassPath(text, entries);
  }

  public boolean isDefault() {
    return text.equals(DEFAULT.text);
  }

  private static List<Path> jars(Path directory) {
    try (var jars = Files.newDirectoryStream(directory, "*.{jar,JAR}")) {
      var found = new ArrayList<Path>();
      jars.forEach(found::add);
      return found.stream().sorted().toList();
    } catch (IOException e) {
      throw new UserError("cannot list the jars in " + directory + ": " + TextFiles.reason(e), e);
    }
  }

  /// Whether a command-line argument names a class, its [SourceFile] or one of the [Examples],
  /// rather than a model or another file. A directory is neither, so it does not hide a class of
  /// the same name.
  ///
  /// @param mayLackPackage whether a name without a package counts as a class name too
  public static boolean isClassName(String word, boolean mayLackPackage) {
    return Examples.NAMES.contains(word)
        || SourceFile.isNamedBy(word)
        || ((mayLackPackage ? NAME : QUALIFIED_CLASS).matcher(word).matches()
            && (!Files.exists(Path.of(word)) || Files.isDirectory(Path.of(word))));
  }

  /// Loads a class. The name of a nested class may use dots in place of `$`.
  public Class<?> load(String name) {
    var loader = Examples.loader(urls());
    for (var binary : binaryNames(Examples.className(SourceFile.className(name)))) {
      try {
        return Class.forName(binary, /* initialize= */ true, loader);
      } catch (ClassNotFoundException _) {
        // Try again with the name of a nested class.
      } catch (UnsupportedClassVersionError e) {
        var problem =
            String.valueOf(e.getMessage()).contains("--enable-preview")
                ? "uses preview features of Java; set TERN_OPTS=--enable-preview"
                : "was compiled for a newer Java than the running Java "
                    + Runtime.version().feature();
        throw new UserError(name + " " + problem, e);
      } catch (NoClassDefFoundError e) {
        throw missing(name, e);
      } catch (LinkageError e) {
        throw UserCodeErrors.toUserError(name, e);
      }
    }
    throw new UserError("no class %s in %s%s".formatted(name, shown(), hint()));
  }

  /// Returns the error for a `NoClassDefFoundError`: either a dependency is missing, or the class
  /// file holds a class with a different name.
  private UserError missing(String name, NoClassDefFoundError e) {
    var message = String.valueOf(e.getMessage());
    return message.contains("wrong name")
        ? new UserError(
            "%s is not the root of a package tree with the class %s; check --class-path and the package name"
                .formatted(shown(), name),
            e)
        : UserCodeErrors.toUserError(name, e);
  }

  /// Returns the binary names that a name may stand for: `a.Outer.Inner`, and then `a.Outer$Inner`.
  /// A dot may be a `$` only if the part before it begins with a capital letter.
  private static List<String> binaryNames(String name) {
    var names = new ArrayList<>(name.isEmpty() ? List.of() : List.of(name));
    var binary = new StringBuilder(name);
    for (int dot = name.lastIndexOf('.'); dot > 0; dot = name.lastIndexOf('.', dot - 1)) {
      int outerStart = name.lastIndexOf('.', dot - 1) + 1;
      if (!Character.isUpperCase(name.charAt(outerStart))) {
        break;
      }
      binary.setCharAt(dot, '$');
      names.add(binary.toString());
    }
    return names;
  }

  private String shown() {
    return text.isEmpty() || isDefault() ? "the working directory" : text;
  }

  private String hint() {
    var missing = entries.stream().filter(entry -> !Files.exists(entry)).findFirst();
    return missing
        .map(entry -> ": " + entry + " does not exist")
        .orElse("; compile the class, and give its location with --class-path");
  }

  private URL[] urls() {
    var places = Stream.concat(entries.stream(), resources.stream()).toList();
    var urls = new URL[places.size()];
    for (int i = 0; i < urls.length; i++) {
      try {
        urls[i] = places.get(i).toUri().toURL();
      } catch (MalformedURLException e) {
        throw new UserError(places.get(i) + " is not a valid class path entry", e);
      }
    }
    return urls;
  }
}
