package tern.tla.child.patch;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import tern.tla.ClassFileText;
import tern.tla.wire.SpecLocation;
import tla2sany.semantic.OpDefNode;

/// The classes with Java overrides that a spec's directories and jars contain, whether or not TLC
/// loads them. TLC loads only those of the first jar that has some.
public record LibraryOverrides(List<ClassFileText> classes) {
  private static final String PACKAGE = "tlc2/overrides";

  public static LibraryOverrides of(SpecLocation location) {
    var classes = new ArrayList<ClassFileText>();
    try {
      for (String directory : location.directories()) {
        classes.addAll(classesIn(Path.of(directory, PACKAGE)));
        classes.addAll(classesIn(Path.of(directory, SpecLocation.UNLOADED, PACKAGE)));
      }
      for (String jar : location.jars()) {
        try (var files = FileSystems.newFileSystem(Path.of(jar))) {
          classes.addAll(classesIn(files.getPath(PACKAGE)));
        }
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure.getMessage(), failure);
    }
    return new LibraryOverrides(List.copyOf(classes));
  }

  private static List<ClassFileText> classesIn(Path directory) throws IOException {
    var classes = new ArrayList<ClassFileText>();
    if (Files.isDirectory(directory)) {
      try (var files = Files.newDirectoryStream(directory, "*.class")) {
        for (Path file : files) {
          classes.add(ClassFileText.of(Files.readAllBytes(file)));
        }
      }
    }
    return classes;
  }

  /// Whether a class overrides this operator of a module.
  public boolean has(OpDefNode operator) {
    OpDefNode source = operator.getSource();
    return source.getBody() != null
        && has(source.getLocation().source(), source.getName().toString());
  }

  /// Whether a class names this module and this operator, as the annotation of an override does.
  boolean has(String module, String operator) {
    return classes.stream().anyMatch(it -> it.has(module) && it.has(operator));
  }
}
