package tern.tools.docs;

import static java.util.stream.Collectors.toCollection;
import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.tools.coverage.AllModels.HOME;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.DeconstructionPatternTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.support.TextFiles;

/// Checks that the manual lists the types of the API's pin, and that the code which users copy
/// needs no others.
final class StabilityTest {
  private static final Path PINS = HOME.resolve("checker/cli/src/test/resources/api/current");
  private static final Pattern QUOTED = Pattern.compile("`([\\w.]+)`");

  /// The studies, the code that students edit, and a test that `--as-test` has generated.
  private static final Pattern USERS_CODE =
      Pattern.compile(
          "studies/[^/]+/src/.*|assignments/templates/\\w+/src/main/.*"
              + "|ceph/src/.*/scenario/UnknownCancelTest.java"
              + "|examples/src/main/.*/(CounterServer|LeaseLock).java");

  /// The excerpts that show how Tern itself is written.
  private static final Pattern TERNS_CODE = Pattern.compile(".*/src/main/.*|.*/ceph/replay/.*");

  /// Returns the pinned signatures of each stable type, by its binary name.
  private static Map<String, String> pinned() throws IOException {
    var types = new HashMap<String, String>();
    try (var files = Files.list(PINS)) {
      for (var file : files.toList()) {
        for (var type : Files.readString(file).split("\n(?=\\w)", -1)) {
          types.put(type.substring(0, type.indexOf('\n')), type);
        }
      }
    }
    return types;
  }

  @Test
  void theManualListsTheStableTypes() throws IOException {
    var listed = new TreeSet<String>();
    for (var row : Page.read(Path.of("docs/reference/library.md")).text().lines().toList()) {
      if (row.matches("\\| \\[?`tern\\..*")) {
        var names = QUOTED.matcher(row).results().map(it -> it.group(1)).toList();
        names.stream().skip(1).forEach(name -> listed.add(names.getFirst() + "." + name));
      }
    }
    var topLevel = pinned().keySet().stream().filter(it -> !it.contains("$"));
    assertEquals(topLevel.collect(toCollection(TreeSet::new)), listed);
  }

  @Test
  @Tag("exhaustive")
  void samplesAndStudiesUseOnlyTheStableApi(@TempDir Path directory) throws IOException {
    var shown = shownLines(directory);
    var compiler = ToolProvider.getSystemJavaCompiler();
    try (var files = compiler.getStandardFileManager(null, null, null)) {
      // The studies' libraries are missing. Despite those errors, javac resolves Tern's names.
      var options = List.of("-proc:none", "--should-stop=ifError=FLOW");
      var sources = files.getJavaFileObjectsFromPaths(shown.keySet());
      var task = (JavacTask) compiler.getTask(null, files, _ -> {}, options, null, sources);
      var units = task.parse();
      task.analyze();
      var uses = new Uses(task, pinned());
      for (var unit : units) {
        uses.add(unit, shown.getOrDefault(files.asPath(unit.getSourceFile()), _ -> true));
      }
      assertEquals(Set.of(), uses.internal);
      assertTrue(uses.stable.size() > 100, "only " + uses.stable + " are recognised");
    }
  }

  /// Returns the files to check, each with a test for the lines that count. The manual's whole
  /// samples are written to `directory`.
  private static Map<Path, Predicate<String>> shownLines(Path directory) throws IOException {
    var shown = new HashMap<Path, Predicate<String>>();
    for (var page : Page.all()) {
      for (var block : page.blocks().stream().filter(it -> it.language().equals("java")).toList()) {
        if (block.fileName().isPresent()) {
          var file = directory.resolve(Path.of(block.fileName().get()).getFileName());
          shown.put(Files.writeString(file, block.content()), _ -> true);
        }
        var lines = block.content().lines().map(String::strip).collect(toSet());
        block
            .excerptOf()
            .filter(file -> file.endsWith(".java"))
            .filter(TERNS_CODE.asMatchPredicate().negate())
            .ifPresent(file -> shown.merge(HOME.resolve(file), lines::contains, Predicate::or));
      }
    }
    var checker = HOME.resolve("checker");
    for (var module : List.of("studies", "assignments/templates", "ceph/src", "examples/src")) {
      try (var files = Files.walk(checker.resolve(module))) {
        files
            .filter(it -> it.toString().endsWith(".java"))
            .filter(it -> USERS_CODE.matcher(checker.relativize(it).toString()).matches())
            .forEach(it -> shown.put(it, _ -> true));
      }
    }
    return shown;
  }

  /// The types and members of Tern's libraries that some sources use.
  private static final class Uses {
    private final Set<String> stable = new TreeSet<>();
    private final Set<String> internal = new TreeSet<>();
    private final JavacTask task;
    private final Trees trees;
    private final Map<String, String> pinned;

    Uses(JavacTask task, Map<String, String> pinned) {
      this.task = task;
      this.trees = Trees.instance(task);
      this.pinned = pinned;
    }

    void add(CompilationUnitTree unit, Predicate<String> counts) {
      var file = Path.of(unit.getSourceFile().toUri());
      var lines = TextFiles.read(file).lines().map(String::strip).toList();
      new TreePathScanner<@Nullable Void, @Nullable Void>() {
        @Override
        public @Nullable Void scan(@Nullable Tree tree, @Nullable Void unused) {
          long start = tree == null ? -1 : trees.getSourcePositions().getStartPosition(unit, tree);
          if (start >= 0
              && tree instanceof ExpressionTree
              && counts.test(lines.get((int) unit.getLineMap().getLineNumber(start) - 1))) {
            add(new TreePath(getCurrentPath(), tree), file.getFileName());
          }
          return super.scan(tree, null);
        }
      }.scan(new TreePath(unit), null);
    }

    private void add(TreePath use, Path file) {
      var element = trees.getElement(use);
      if (element == null || element.asType().getKind() == TypeKind.ERROR) {
        return;
      }
      var owner = element instanceof TypeElement ? element : element.getEnclosingElement();
      if (!(owner instanceof TypeElement type) || trees.getTree(type) != null) {
        return;
      }
      var name = task.getElements().getBinaryName(type).toString();
      if (!name.matches("tern\\.(?!examples\\.).*")) {
        return;
      }
      boolean needsComponents =
          use.getParentPath().getLeaf() instanceof DeconstructionPatternTree
              || (type.getKind() == ElementKind.RECORD
                  && element.getKind() == ElementKind.CONSTRUCTOR);
      var signatures = pinned.get(name);
      if (signatures == null
          || isInternal(element)
          || (needsComponents && !signatures.contains("\n  new("))) {
        internal.add("%s uses %s: %s".formatted(file, name, needsComponents ? "new" : element));
      } else {
        stable.add(name + ": " + element);
      }
    }

    private static boolean isInternal(Element element) {
      return element.getAnnotationMirrors().stream()
          .anyMatch(it -> it.getAnnotationType().toString().endsWith(".Internal"));
    }
  }
}
