package tern.tools;

import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.attribute.InnerClassesAttribute;
import java.lang.classfile.attribute.NestMembersAttribute;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;

/// Compiles only the edited sources of a clone, for `checker/build.sh`. It replaces their classes
/// only if these declare what they did before, so that no other class can be out of date.
///
/// It runs in the clone's root, and uses nothing but the JDK. The arguments are the build's stamp,
/// the changed files on a line each, and the modules in the order of their dependencies.
public final class Recompile {
  // The exit codes. Java itself exits with 1 after an exception.
  private static final int DONE = 0;
  private static final int NEEDS_MAVEN = 1;
  private static final int HAS_ERRORS = 2;

  private static final String SOURCES = "/src/main/java/";
  private static final Path DRAFTS = Path.of("checker/target/recompiled");
  private static final Pattern RELEASE = Pattern.compile("<maven\\.compiler\\.release>(\\d+)<");
  private static final Pattern LOCAL_CLASS = Pattern.compile("\\$\\d");

  private final List<String> classPath = new ArrayList<>();
  private final List<Path> outdated = new ArrayList<>();

  /// The place of each new class file in its module.
  private final Map<Path, Path> places = new TreeMap<>();

  private Recompile() {}

  public static void main(String[] arguments) throws IOException {
    var modules = List.of(arguments).subList(2, arguments.length);
    System.exit(new Recompile().run(Path.of(arguments[0]), arguments[1].lines().toList(), modules));
  }

  private int run(Path stamp, List<String> changed, List<String> modules) throws IOException {
    if (!changed.stream().allMatch(Recompile::isJavaSource)) {
      return NEEDS_MAVEN;
    }
    for (var draft : filesIn(DRAFTS, Integer.MAX_VALUE)) {
      Files.delete(draft);
    }
    classPath.addAll(jars("lib"));
    for (var module : modules) {
      classPath.add(module + "/target/classes");
      var sources = changed.stream().filter(it -> it.startsWith(module + SOURCES)).toList();
      if (!sources.isEmpty() && !compile(module, sources)) {
        return HAS_ERRORS;
      }
      for (var source : sources) {
        if (!planReplacement(module, Path.of(source.substring((module + SOURCES).length())))) {
          return NEEDS_MAVEN;
        }
      }
    }
    replaceClasses(stamp);
    return DONE;
  }

  private static boolean isJavaSource(String file) {
    return file.contains(SOURCES) && file.endsWith(".java") && Files.isRegularFile(Path.of(file));
  }

  /// Runs javac with the options that the poms give it, and returns whether it has succeeded.
  private boolean compile(String module, List<String> sources) throws IOException {
    var pom = Files.readString(Path.of(module, "pom.xml"));
    var release = RELEASE.matcher(pom + Files.readString(Path.of("pom.xml"))).results().findFirst();
    var processors =
        pom.contains("<annotationProcessorPaths") ? jars("processors") : List.<String>of();
    var path = new ArrayList<>(classPath);
    path.addAll(processors);
    path.addAll(jars("guava"));
    var options =
        new ArrayList<>(List.of("-g", "-parameters", "-implicit:none", "-encoding", "UTF-8"));
    options.addAll(List.of("--release", release.orElseThrow().group(1)));
    options.addAll(List.of("-d", DRAFTS.resolve(module).toString(), "-cp", String.join(":", path)));
    options.addAll(
        processors.isEmpty()
            ? List.of("-proc:none")
            : List.of("-processorpath", String.join(":", processors)));
    options.addAll(sources);
    var javac = ToolProvider.findFirst("javac").orElseThrow();
    return javac.run(System.out, System.err, options.toArray(String[]::new)) == 0;
  }

  /// Notes the old and new classes of a source, and returns whether they declare the same.
  private boolean planReplacement(String module, Path source) throws IOException {
    var built = Path.of(module, "target/classes").resolve(source);
    var before = classesOf(built);
    var after = classesOf(DRAFTS.resolve(module).resolve(source));
    outdated.addAll(before.keySet());
    after.keySet().forEach(it -> places.put(it, built.resolveSibling(it.getFileName())));
    return !before.isEmpty() && declarations(before).equals(declarations(after));
  }

  /// Returns the class files beside `source` that were compiled from a file of that name.
  private static Map<Path, ClassModel> classesOf(Path source) throws IOException {
    var classes = new TreeMap<Path, ClassModel>();
    for (var file : filesIn(source.resolveSibling(""), 1)) {
      if (file.toString().endsWith(".class")) {
        var model = ClassFile.of().parse(file);
        model
            .findAttribute(Attributes.sourceFile())
            .filter(it -> source.endsWith(it.sourceFile().stringValue()))
            .ifPresent(_ -> classes.put(file, model));
      }
    }
    return classes;
  }

  /// Returns what another source can see of these classes, with the values of their constants.
  private static Set<String> declarations(Map<Path, ClassModel> classes) {
    var writer = ClassFile.of(ClassFile.ConstantPoolSharingOption.NEW_POOL);
    var declarations = new TreeSet<String>();
    for (var model : classes.values()) {
      if (!LOCAL_CLASS.matcher(model.thisClass().asInternalName()).find()) {
        var bytes = writer.transformClass(model, (out, it) -> keepDeclaration(model, it, out));
        declarations.add(HexFormat.of().formatHex(bytes));
      }
    }
    return declarations;
  }

  private static void keepDeclaration(ClassModel model, ClassElement element, ClassBuilder out) {
    switch (element) {
      case MethodModel it when it.flags().has(AccessFlag.PRIVATE) -> {} // also every lambda
      case MethodModel it ->
          out.transformMethod(it, MethodTransform.dropping(CodeModel.class::isInstance));
      case NestMembersAttribute _ -> {}
      // This lists every nested class that a method uses, but also has the class's own modifiers.
      case InnerClassesAttribute it ->
          it.classes().stream()
              .filter(inner -> inner.innerClass().equals(model.thisClass()))
              .forEach(own -> out.with(InnerClassesAttribute.of(own)));
      default -> out.with(element);
    }
  }

  private void replaceClasses(Path stamp) throws IOException {
    Files.delete(stamp); // if this process is killed from here on, the next build starts afresh
    for (var file : outdated) {
      Files.delete(file);
    }
    for (var place : places.entrySet()) {
      Files.move(place.getKey(), place.getValue());
    }
  }

  private static List<String> jars(String directory) throws IOException {
    return filesIn(Path.of("checker/target", directory), 1).stream().map(Path::toString).toList();
  }

  private static List<Path> filesIn(Path directory, int depth) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (var files = Files.walk(directory, depth)) {
      return files.filter(Files::isRegularFile).toList();
    }
  }
}
