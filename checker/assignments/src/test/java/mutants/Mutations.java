package mutants;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CaseTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/// Lists the mutants of a source file with the slips that students make: a wrong comparison, a
/// missing condition or statement, a missing `min` or `max`, and an index that is off by one. The
/// kernel's own mutation tool knows only conditions and the kernel's calls.
public final class Mutations extends TreeScanner<Void, Void> {
  private static final Map<Tree.Kind, List<String>> OTHER_COMPARISONS =
      Map.of(
          Tree.Kind.LESS_THAN, List.of("<=", "!="),
          Tree.Kind.LESS_THAN_EQUAL, List.of("<"),
          Tree.Kind.GREATER_THAN, List.of(">=", "!="),
          Tree.Kind.GREATER_THAN_EQUAL, List.of(">"),
          Tree.Kind.EQUAL_TO, List.of("<=", ">="),
          Tree.Kind.NOT_EQUAL_TO, List.of("<", ">"));

  private final Path file;
  private final String source;
  private final CompilationUnitTree unit;
  private final SourcePositions positions;
  private final List<Mutant> found = new ArrayList<>();

  private Mutations(Path file, JavacTask task) throws IOException {
    this.file = file;
    this.source = Files.readString(file);
    this.unit = task.parse().iterator().next();
    this.positions = Trees.instance(task).getSourcePositions();
  }

  /// Returns the mutants of a file, of which some may not compile.
  public static List<Mutant> of(Path file) throws IOException {
    var javac = ToolProvider.getSystemJavaCompiler();
    try (var files = javac.getStandardFileManager(null, null, UTF_8)) {
      var task = javac.getTask(null, files, null, null, null, files.getJavaFileObjects(file));
      var mutations = new Mutations(file, (JavacTask) task);
      mutations.scan(mutations.unit, null);
      return mutations.found.stream().distinct().toList();
    }
  }

  @Override
  public Void visitIf(IfTree tree, Void unused) {
    force(((ParenthesizedTree) tree.getCondition()).getExpression());
    return super.visitIf(tree, null);
  }

  @Override
  public Void visitConditionalExpression(ConditionalExpressionTree tree, Void unused) {
    force(tree.getCondition());
    return super.visitConditionalExpression(tree, null);
  }

  @Override
  public Void visitCase(CaseTree tree, Void unused) {
    Stream.ofNullable(tree.getGuard()).forEach(guard -> add(guard, "true"));
    return super.visitCase(tree, null);
  }

  @Override
  public Void visitBinary(BinaryTree tree, Void unused) {
    var left = tree.getLeftOperand();
    var right = tree.getRightOperand();
    switch (tree.getKind()) {
      case CONDITIONAL_AND -> Stream.of(left, right).forEach(it -> add(it, "true"));
      case CONDITIONAL_OR -> Stream.of(left, right).forEach(it -> add(it, "false"));
      case PLUS, MINUS -> add(tree, text(left));
      default ->
          OTHER_COMPARISONS
              .getOrDefault(tree.getKind(), List.of())
              .forEach(it -> add(tree, text(left) + " " + it + " " + text(right)));
    }
    return super.visitBinary(tree, null);
  }

  @Override
  public Void visitMethodInvocation(MethodInvocationTree call, Void unused) {
    if (text(call.getMethodSelect()).matches("Math\\.(min|max)")) {
      call.getArguments().forEach(it -> add(call, "(" + text(it) + ")"));
    }
    return super.visitMethodInvocation(call, null);
  }

  @Override
  public Void visitExpressionStatement(ExpressionStatementTree tree, Void unused) {
    add(tree, "{}");
    return super.visitExpressionStatement(tree, null);
  }

  private void force(Tree condition) {
    add(condition, "true");
    add(condition, "false");
  }

  private void add(Tree tree, String replacement) {
    found.add(new Mutant(file, source, start(tree), end(tree), replacement));
  }

  private String text(Tree tree) {
    return source.substring(start(tree), end(tree));
  }

  private int start(Tree tree) {
    return (int) positions.getStartPosition(unit, tree);
  }

  private int end(Tree tree) {
    return (int) positions.getEndPosition(unit, tree);
  }
}
