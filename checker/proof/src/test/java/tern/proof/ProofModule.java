package tern.proof;

import static java.nio.charset.StandardCharsets.UTF_8;
import static tern.proof.Symbolic.formula;
import static tern.proof.Translator.operands;
import static tern.proof.Translator.operator;

import com.microsoft.z3.Status;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tern.proof.Symbolic.Members;
import tern.proof.Symbolic.PerRank;
import tern.proof.Symbolic.Term;
import tern.proof.Symbolic.Unsupported;
import tla2sany.drivers.FrontEndException;
import tla2sany.drivers.SANY;
import tla2sany.modanalyzer.SpecObj;
import tla2sany.semantic.ModuleNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import util.SimpleFilenameToStream;

/// A parsed module whose theorems have the form `A => B`. Each conjunct of its `TypeOK` has the
/// form `variable \in type`, and gives that variable its shape.
final class ProofModule {
  static final Path FILE =
      Path.of(System.getProperty("tern.home"), "spec", "ManyMigrationsProof.tla");

  private final ModuleNode module;

  /// A part of a formula, under the name of the operator that it stands in or calls.
  record Part(String name, Term formula) {}

  /// The claim that one case of a theorem's hypothesis implies one conjunct of its conclusion.
  ///
  /// @param refutation a script that is satisfiable if the claim is false
  record Obligation(String theorem, String action, String conjunct, String refutation) {
    Status refute() {
      return Z3.check(refutation);
    }

    @Override
    public String toString() {
      return theorem + ": " + action + " gives " + conjunct;
    }
  }

  ProofModule(Path file) {
    var log = new ByteArrayOutputStream();
    var spec = new SpecObj(file.toString(), new SimpleFilenameToStream("" + file.getParent()));
    synchronized (ProofModule.class) { // the parser has global state
      try {
        SANY.frontEndMain(spec, file.toString(), new PrintStream(log, true, UTF_8));
      } catch (FrontEndException e) {
        throw new IllegalArgumentException(log.toString(UTF_8), e);
      }
    }
    if (spec.getErrorLevel() > 0) {
      throw new IllegalArgumentException(log.toString(UTF_8));
    }
    module = spec.getExternalModuleTable().getRootModule();
  }

  SemanticNode definition(String name) {
    return module.getOpDef(name).getBody();
  }

  /// Returns the hypothesis of a theorem.
  SemanticNode hypothesis(String name) {
    return Stream.of(module.getTheorems())
        .filter(it -> name.equals("" + it.getName()))
        .map(it -> operands(it.getTheorem()).getFirst())
        .findFirst()
        .orElseThrow();
  }

  /// Returns the obligations that together prove all theorems, for any set of ranks.
  List<Obligation> obligations() {
    var obligations = new ArrayList<Obligation>();
    for (var theorem : module.getTheorems()) {
      if (!operator(theorem.getTheorem()).equals("=>")) {
        throw new Unsupported("a theorem that is no implication at " + theorem.getLocation());
      }
      var signature = new Signature(List.of());
      var scope = new Translator(signature, (name, primed) -> variable(signature, name, primed));
      var sides = operands(theorem.getTheorem());
      var goals = conjuncts(scope, sides.getLast(), "").toList();
      for (var hypothesis : cases(scope, sides.getFirst()).toList()) {
        for (var goal : goals) {
          var refutation = formula("and", hypothesis.formula, formula("not", goal.formula));
          obligations.add(
              new Obligation(
                  "" + theorem.getName(),
                  hypothesis.name,
                  goal.name,
                  signature.script(refutation)));
        }
      }
    }
    return obligations;
  }

  /// Splits a hypothesis into one case for each action of `Next`, with arbitrary parameters.
  static Stream<Part> cases(Translator scope, SemanticNode node) {
    return switch (operator(node)) {
      case "Next" -> cases(scope, ((OpDefNode) ((OpApplNode) node).getOperator()).getBody());
      case "$DisjList", "\\lor" -> operands(node).stream().flatMap(it -> cases(scope, it));
      case "\\land" ->
          given(scope.value(operands(node).getFirst()), cases(scope, operands(node).getLast()));
      case "$BoundedExists" -> {
        var inner = scope;
        var ranges = new ArrayList<Term>();
        for (var bound : Translator.bounds((OpApplNode) node)) {
          var range = scope.set(bound.range());
          var witness = scope.signature().witness(range.sample());
          ranges.add(range.contains(witness));
          inner = inner.bind(bound.name(), witness);
        }
        yield given(Symbolic.all(ranges.stream()), cases(inner, operands(node).getFirst()));
      }
      default -> Stream.of(new Part(operator(node), scope.value(node).term()));
    };
  }

  private static Stream<Part> given(Symbolic condition, Stream<Part> cases) {
    return cases.map(it -> new Part(it.name, formula("and", condition, it.formula)));
  }

  /// Splits a conclusion at its conjunctions, as long as they consist of names.
  static Stream<Part> conjuncts(Translator scope, SemanticNode node, String name) {
    if (operator(node).equals("'")) {
      return conjuncts(scope.primed(true), operands(node).getFirst(), name);
    } else if (isName(node)) {
      var body = ((OpDefNode) ((OpApplNode) node).getOperator()).getBody();
      return conjuncts(scope, body, operator(node));
    } else if (isConjunction(node) && consistsOfNames(node)) {
      return operands(node).stream().flatMap(it -> conjuncts(scope, it, name));
    }
    return Stream.of(new Part(name, scope.value(node).term()));
  }

  private static boolean consistsOfNames(SemanticNode node) {
    return (isConjunction(node) || operator(node).equals("'"))
        ? operands(node).stream().allMatch(ProofModule::consistsOfNames)
        : isName(node);
  }

  private static boolean isConjunction(SemanticNode node) {
    return List.of("$ConjList", "\\land").contains(operator(node));
  }

  private static boolean isName(SemanticNode node) {
    return node instanceof OpApplNode call
        && call.getOperator() instanceof OpDefNode definition
        && definition.getArity() == 0
        && Translator.isUserDefined(definition);
  }

  private Symbolic variable(Signature signature, String name, boolean primed) {
    var type =
        operands(definition("TypeOK")).stream()
            .filter(
                it -> operator(it).equals("\\in") && operator(operands(it).getFirst()).equals(name))
            .map(it -> operands(it).getLast())
            .findFirst()
            .orElseThrow(() -> new Unsupported("the variable " + name + ", which TypeOK lacks"));
    var constants =
        new Translator(
            signature,
            (variable, _) -> {
              throw new Unsupported("the variable " + variable + " in a type");
            });
    return unknown(constants, type, name + (primed ? "@next" : "@now"), List.of());
  }

  /// Returns an arbitrary value with the shape of a type's elements. It need not be an element.
  private static Symbolic unknown(
      Translator constants, SemanticNode type, String symbol, List<Term> keys) {
    var signature = constants.signature();
    return switch (operator(type)) {
      case "$SetOfFcns" -> {
        Translator.requireRanks(operands(type).getFirst());
        yield new PerRank(r -> unknown(constants, operands(type).getLast(), symbol, with(keys, r)));
      }
      case "SUBSET" ->
          new Members(
              constants.set(operands(type).getFirst()).sample(),
              x -> signature.unknown(Symbolic.BOOL, symbol, with(keys, x)));
      default ->
          signature.unknown(Translator.sample(constants.set(type)).term().sort(), symbol, keys);
    };
  }

  private static List<Term> with(List<Term> keys, Symbolic key) {
    return Stream.concat(keys.stream(), key.terms()).toList();
  }
}
