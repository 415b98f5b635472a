package tern.tools.mutants;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.BlockTree;
import com.sun.source.tree.CaseTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.InstanceOfTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.ThrowTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.UnaryTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import org.jspecify.annotations.Nullable;
import tern.kernel.Step;

/// Finds the possible mutants in one source file that javac has type-checked. Assertions and kill
/// points are not mutated.
final class Sites extends TreePathScanner<@Nullable Void, @Nullable Void> {
  private static final Set<String> ASSERTIONS = Set.of("check", "die", "killAt");
  private static final Set<String> GUARDS = Set.of("when", "idle", "runs", "serving");
  private static final Set<String> FILTERS =
      Set.of("filter", "reject", "filterKeys", "filterValues");
  private static final Set<String> SENDS = Set.of("send", "sendAll", "reply", "owe");
  private static final int QUOTED = 70;

  private final Trees trees;
  private final CompilationUnitTree unit;
  private final Path file;
  private final String source;
  private final Map<String, Integer> occurrences = new HashMap<>();
  private final List<Mutant> found = new ArrayList<>();
  private String method = "";

  private Sites(Trees trees, CompilationUnitTree unit) throws IOException {
    this.trees = trees;
    this.unit = unit;
    this.file = Path.of(unit.getSourceFile().toUri());
    this.source = Files.readString(file);
  }

  static List<Mutant> of(Trees trees, CompilationUnitTree unit) throws IOException {
    var sites = new Sites(trees, unit);
    sites.scan(unit, null);
    return sites.found;
  }

  @Override
  public @Nullable Void visitMethod(MethodTree tree, @Nullable Void unused) {
    method =
        ((ClassTree) getCurrentPath().getParentPath().getLeaf()).getSimpleName()
            + "."
            + tree.getName();
    super.visitMethod(tree, null);
    method = "";
    return null;
  }

  @Override
  public @Nullable Void visitIf(IfTree tree, @Nullable Void unused) {
    branch(
        ((ParenthesizedTree) tree.getCondition()).getExpression(),
        tree.getThenStatement(),
        tree.getElseStatement());
    return null;
  }

  @Override
  public @Nullable Void visitConditionalExpression(
      ConditionalExpressionTree tree, @Nullable Void unused) {
    branch(tree.getCondition(), tree.getTrueExpression(), tree.getFalseExpression());
    return null;
  }

  private void branch(Tree condition, Tree yes, @Nullable Tree no) {
    if (!aborts(yes) && !aborts(no)) {
      force(condition, true);
      force(condition, false);
      scan(condition, null);
    }
    scan(yes, null);
    scan(no, null);
  }

  @Override
  public @Nullable Void visitCase(CaseTree tree, @Nullable Void unused) {
    if (aborts(tree.getBody())) {
      return null;
    }
    if (tree.getGuard() != null) {
      force(tree.getGuard(), true);
    }
    return super.visitCase(tree, null);
  }

  @Override
  public @Nullable Void visitBinary(BinaryTree tree, @Nullable Void unused) {
    boolean conjunction = tree.getKind() == Tree.Kind.CONDITIONAL_AND;
    if (conjunction || tree.getKind() == Tree.Kind.CONDITIONAL_OR) {
      Stream.of(tree.getLeftOperand(), tree.getRightOperand())
          .filter(operand -> operand.getKind() != tree.getKind())
          .forEach(operand -> force(operand, conjunction));
    }
    return super.visitBinary(tree, null);
  }

  @Override
  public @Nullable Void visitMethodInvocation(MethodInvocationTree call, @Nullable Void unused) {
    if (ASSERTIONS.contains(callee(call))) {
      return scan(call.getMethodSelect(), null);
    }
    var subject = subject(call);
    if (subject != null) {
      if (!repeatsEnclosingCall(subject)) {
        add(operator(callee(call)), "drop " + quote(call, subject), call, text(subject));
      }
      if (type(call).equals(Step.class.getName())
          && subject instanceof MethodInvocationTree first) {
        swap(first, call);
      }
    }
    return super.visitMethodInvocation(call, null);
  }

  /// Whether dropping the current call would duplicate another mutant: dropping `f` from `t.with(m
  /// -> f(m))` is equivalent to dropping `with`.
  private boolean repeatsEnclosingCall(Tree subject) {
    var parent = getCurrentPath().getParentPath();
    return parent.getLeaf() instanceof LambdaExpressionTree lambda
        && lambda.getParameters().stream().anyMatch(it -> it.getName().contentEquals(text(subject)))
        && parent.getParentPath().getLeaf() instanceof MethodInvocationTree outer
        && subject(outer) != null;
  }

  private void swap(MethodInvocationTree first, MethodInvocationTree second) {
    var subject = subject(first);
    if (subject != null && !ASSERTIONS.contains(callee(first))) {
      add(
          Mutant.Operator.ORDER,
          quote(second, first) + " before " + callee(first),
          second,
          replace(first, subject, replace(second, first, text(subject))));
    }
  }

  private void force(Tree condition, boolean value) {
    if (!binds(condition)) {
      add(
          Mutant.Operator.GUARD,
          (value ? "always " : "never ") + shorten(text(condition)),
          condition,
          String.valueOf(value));
    }
  }

  private void add(Mutant.Operator operator, String change, Tree tree, String replacement) {
    if (!method.isEmpty()) {
      var name = method + ": " + change;
      int count = occurrences.merge(name, 1, Integer::sum);
      found.add(
          new Mutant(
              count == 1 ? name : name + " #" + count,
              operator,
              file,
              start(tree),
              end(tree),
              replacement));
    }
  }

  /// Returns the value that a call transforms: its receiver or first argument, if that has the
  /// call's result type; otherwise null.
  private @Nullable Tree subject(MethodInvocationTree call) {
    var type = type(call);
    if (!type.startsWith("tern.kernel.") && !FILTERS.contains(callee(call))) {
      return null;
    }
    if (call.getMethodSelect() instanceof MemberSelectTree select
        && !trees.getElement(path(select)).getModifiers().contains(Modifier.STATIC)
        && type(select.getExpression()).equals(type)) {
      return select.getExpression();
    }
    var arguments = call.getArguments();
    return !arguments.isEmpty() && type(arguments.getFirst()).equals(type)
        ? arguments.getFirst()
        : null;
  }

  private static Mutant.Operator operator(String callee) {
    if (GUARDS.contains(callee) || FILTERS.contains(callee)) {
      return Mutant.Operator.GUARD;
    }
    if (SENDS.contains(callee)) {
      return Mutant.Operator.SEND;
    }
    return callee.matches("(?i).*unpin.*") ? Mutant.Operator.UNPIN : Mutant.Operator.UPDATE;
  }

  private static boolean aborts(@Nullable Tree tree) {
    return switch (tree) {
      case BlockTree block -> block.getStatements().stream().anyMatch(Sites::aborts);
      case ReturnTree result -> aborts(result.getExpression());
      case MethodInvocationTree call -> callee(call).equals("die");
      case ThrowTree _ -> true;
      case null, default -> false;
    };
  }

  /// Whether a condition declares a pattern variable, without which the code would not compile.
  private static boolean binds(Tree tree) {
    return switch (tree) {
      case InstanceOfTree test -> test.getPattern() != null;
      case BinaryTree both -> binds(both.getLeftOperand()) || binds(both.getRightOperand());
      case UnaryTree not -> binds(not.getExpression());
      case ParenthesizedTree inner -> binds(inner.getExpression());
      default -> false;
    };
  }

  private static String callee(MethodInvocationTree call) {
    return call.getMethodSelect() instanceof MemberSelectTree select
        ? select.getIdentifier().toString()
        : call.getMethodSelect().toString();
  }

  private String quote(Tree call, Tree subject) {
    return shorten(replace(call, subject, "_"));
  }

  private static String shorten(String code) {
    var line = code.replaceAll("\\s+", " ").replace(" .", ".").replace("( ", "(");
    return line.length() <= QUOTED ? line : line.substring(0, QUOTED) + "...";
  }

  private String replace(Tree whole, Tree part, String replacement) {
    return source.substring(start(whole), start(part))
        + replacement
        + source.substring(end(part), end(whole));
  }

  private TreePath path(Tree tree) {
    return new TreePath(getCurrentPath(), tree);
  }

  private String type(Tree tree) {
    return String.valueOf(trees.getTypeMirror(path(tree)));
  }

  private String text(Tree tree) {
    return source.substring(start(tree), end(tree));
  }

  private int start(Tree tree) {
    return (int) trees.getSourcePositions().getStartPosition(unit, tree);
  }

  private int end(Tree tree) {
    return (int) trees.getSourcePositions().getEndPosition(unit, tree);
  }
}
