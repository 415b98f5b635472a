package tern.proof;

import static tern.proof.Symbolic.formula;

import io.vavr.collection.HashMap;
import io.vavr.collection.Map;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tern.proof.Symbolic.Fields;
import tern.proof.Symbolic.Members;
import tern.proof.Symbolic.PerRank;
import tern.proof.Symbolic.Term;
import tern.proof.Symbolic.Unsupported;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.AtNode;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.NumeralNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.StringNode;

/// Translates SANY's expressions to [Symbolic] values, and refuses any construct that it does not
/// know. The only constant is `Ranks`. A translator is immutable, and stands for one scope.
///
/// @param state returns the value of a variable, given its name and whether it is primed
/// @param bindings the parameters and bound names, as functions of whether their use is primed
record Translator(
    Signature signature,
    BiFunction<String, Boolean, Symbolic> state,
    Map<Object, Function<Boolean, Symbolic>> bindings,
    boolean primed) {
  private static final String AT = "@";
  private static final Members RANKS =
      new Members(Signature.ANY_RANK, x -> formula("=", rank(x), x));

  /// A name that a quantifier binds, with its range.
  record Bound(FormalParamNode name, SemanticNode range) {}

  Translator(Signature signature, BiFunction<String, Boolean, Symbolic> state) {
    this(signature, state, HashMap.empty(), false);
  }

  static String operator(SemanticNode node) {
    return node instanceof OpApplNode call ? call.getOperator().getName().toString() : "";
  }

  static List<SemanticNode> operands(SemanticNode node) {
    return List.of(((OpApplNode) node).getArgs());
  }

  static List<Bound> bounds(OpApplNode quantifier) {
    var names = quantifier.getBdedQuantSymbolLists();
    return IntStream.range(0, names.length)
        .boxed()
        .flatMap(i -> {
          if (quantifier.isBdedQuantATuple()[i]) {
            throw unsupported("a tuple of bound names", quantifier);
          }
          return Stream.of(names[i]).map(it -> new Bound(it, quantifier.getBdedQuantBounds()[i]));
        })
        .toList();
  }

  Translator bind(Object name, Symbolic value) {
    return new Translator(signature, state, bindings.put(name, _ -> value), primed);
  }

  Translator primed(boolean primed) {
    return new Translator(signature, state, bindings, primed);
  }

  Members set(SemanticNode node) {
    return value(node).as(Members.class);
  }

  Symbolic value(SemanticNode node) {
    return switch (node) {
      case AtNode _ -> bindings.get(AT).get().apply(primed);
      case LetInNode let -> value(let.getBody());
      case NumeralNode number when number.useVal() -> new Term(Symbolic.INT, "" + number.val());
      case StringNode string -> signature.string(string.getRep().toString());
      case OpApplNode call -> call(call);
      default -> throw unsupported(node.getClass().getSimpleName(), node);
    };
  }

  private Symbolic call(OpApplNode call) {
    var symbol = call.getOperator();
    if (bindings.containsKey(symbol) && symbol.getArity() == 0) {
      return bindings.get(symbol).get().apply(primed);
    } else if (symbol.getKind() == ASTConstants.VariableDeclKind) {
      return state.apply(operator(call), primed);
    } else if (symbol instanceof OpDefNode definition && isUserDefined(definition)) {
      return expand(definition, call);
    }
    return builtIn(call);
  }

  static boolean isUserDefined(OpDefNode definition) {
    return definition.getBody() != null && !definition.getLocation().source().equals("Naturals");
  }

  /// Substitutes the arguments of a call. Each is translated where it is used, since that place may
  /// be primed.
  private Symbolic expand(OpDefNode definition, OpApplNode call) {
    if (definition.getInRecursive()) {
      throw unsupported("RECURSIVE", call);
    }
    var inner = bindings;
    for (int i = 0; i < definition.getArity(); i++) {
      var argument = call.getArgs()[i];
      inner = inner.put(definition.getParams()[i], it -> primed(it).value(argument));
    }
    return new Translator(signature, state, inner, primed).value(definition.getBody());
  }

  private Symbolic builtIn(OpApplNode call) {
    var operands = operands(call);
    var values = operands.stream().map(this::value);
    var numbers = operands.stream().map(it -> value(it).ofSort(Symbolic.INT));
    return switch (operator(call)) {
      case "'" -> primed(true).value(operands.getFirst());
      case "UNCHANGED" ->
          signature.equal(primed(true).value(operands.getFirst()), value(operands.getFirst()));
      case "TRUE" -> formula("true");
      case "FALSE" -> formula("false");
      case "$ConjList", "\\land" -> Symbolic.all(values);
      case "$DisjList", "\\lor" -> Symbolic.any(values);
      case "\\lnot" -> Symbolic.apply(Symbolic.BOOL, "not", values);
      case "=>" -> Symbolic.apply(Symbolic.BOOL, "=>", values);
      case "<", ">" -> Symbolic.apply(Symbolic.BOOL, operator(call), numbers);
      case "\\leq" -> Symbolic.apply(Symbolic.BOOL, "<=", numbers);
      case "\\geq" -> Symbolic.apply(Symbolic.BOOL, ">=", numbers);
      case "+", "-" -> Symbolic.apply(Symbolic.INT, operator(call), numbers);
      case "=" -> equal(operands);
      case "/=" -> formula("not", equal(operands));
      case "$IfThenElse" ->
          Symbolic.choose(
              value(operands.get(0)).term(), value(operands.get(1)), value(operands.get(2)));
      case "$BoundedForall" -> quantify("forall", "=>", bounds(call), operands.getFirst());
      case "$BoundedExists" -> quantify("exists", "and", bounds(call), operands.getFirst());
      case "\\in" -> isMember(operands);
      case "\\notin" -> formula("not", isMember(operands));
      case "Ranks" -> RANKS;
      case "Nat" ->
          new Members(new Term(Symbolic.INT, ""), x -> formula("<= 0", x.ofSort(Symbolic.INT)));
      case "$SetEnumerate" -> signature.setOf(values.toList());
      case "\\union" -> combine(operands, (left, right) -> formula("or", left, right));
      case "\\" -> combine(operands, (left, right) -> formula("and", left, formula("not", right)));
      case "SUBSET" -> subsets(set(operands.getFirst()));
      case "$SetOfFcns" -> functions(operands.getFirst(), set(operands.getLast()));
      case "$SetOfRcds" -> records(record(operands));
      case "$Tuple" -> tuple(values.toList());
      case "$RcdConstructor" -> record(operands);
      case "$RcdSelect" ->
          value(operands.getFirst()).as(Fields.class).get(text(operands.getLast()));
      case "$FcnConstructor" -> function(call);
      case "$FcnApply" ->
          value(operands.getFirst()).as(PerRank.class).at().apply(rank(value(operands.getLast())));
      case "$Except" -> except(call);
      default -> throw unsupported(operator(call), call);
    };
  }

  private Term equal(List<SemanticNode> sides) {
    return signature.equal(value(sides.getFirst()), value(sides.getLast()));
  }

  private Term isMember(List<SemanticNode> sides) {
    return set(sides.getLast()).contains(value(sides.getFirst()));
  }

  private Term quantify(String quantifier, String connective, List<Bound> left, SemanticNode body) {
    if (left.isEmpty()) {
      return value(body).term();
    }
    var range = set(left.getFirst().range());
    var rest = left.subList(1, left.size());
    return signature.quantify(
        quantifier,
        range.sample(),
        x ->
            formula(
                connective,
                range.contains(x),
                bind(left.getFirst().name(), x).quantify(quantifier, connective, rest, body)));
  }

  private Members combine(List<SemanticNode> sets, BiFunction<Term, Term, Term> connective) {
    var left = set(sets.getFirst());
    var right = set(sets.getLast());
    return new Members(
        left.sampleOr(right), x -> connective.apply(left.contains(x), right.contains(x)));
  }

  private Members subsets(Members all) {
    return new Members(
        null,
        it -> {
          var part = it.as(Members.class);
          return signature.quantify(
              "forall", part.sampleOr(all), x -> formula("=>", part.contains(x), all.contains(x)));
        });
  }

  private Members functions(SemanticNode domain, Members range) {
    requireRanks(domain);
    return new Members(
        null,
        f ->
            signature.quantify(
                "forall",
                Signature.ANY_RANK,
                r -> range.contains(f.as(PerRank.class).at().apply(r.term()))));
  }

  private static Members records(Fields sets) {
    return new Members(
        sets.map(it -> sample(it.as(Members.class))),
        x -> Signature.eachField(sets, x, (set, field) -> set.as(Members.class).contains(field)));
  }

  static Symbolic sample(Members set) {
    if (set.sample() == null) {
      throw new Unsupported("a set of sets or functions, or {}, as a type");
    }
    return set.sample();
  }

  private static Fields tuple(List<Symbolic> elements) {
    var fields = new TreeMap<String, Symbolic>();
    elements.forEach(it -> fields.put("" + fields.size(), it));
    return new Fields(fields);
  }

  private Fields record(List<SemanticNode> pairs) {
    var fields = new TreeMap<String, Symbolic>();
    pairs.stream()
        .map(Translator::operands)
        .forEach(pair -> fields.put(text(pair.getFirst()), value(pair.getLast())));
    return new Fields(fields);
  }

  private PerRank function(OpApplNode call) {
    var bounds = bounds(call);
    if (bounds.size() > 1) {
      throw unsupported("a function of several arguments", call);
    }
    requireRanks(bounds.getFirst().range());
    return new PerRank(r -> bind(bounds.getFirst().name(), r).value(call.getArgs()[0]));
  }

  private PerRank except(OpApplNode call) {
    var change = operands(call.getArgs()[1]);
    var path = operands(change.getFirst());
    if (call.getArgs().length > 2 || path.size() > 1) {
      throw unsupported("an EXCEPT with several keys", call);
    }
    var old = value(call.getArgs()[0]).as(PerRank.class).at();
    var key = rank(value(path.getFirst()));
    var changed = bind(AT, old.apply(key)).value(change.getLast());
    return new PerRank(r -> Symbolic.choose(formula("=", r, key), changed, old.apply(r)));
  }

  static void requireRanks(SemanticNode domain) {
    if (!operator(domain).equals("Ranks")) {
      throw unsupported("a function whose domain is not Ranks", domain);
    }
  }

  private static Term rank(Symbolic value) {
    return value.ofSort(Symbolic.RANK);
  }

  private static String text(SemanticNode string) {
    return ((StringNode) string).getRep().toString();
  }

  private static Unsupported unsupported(String construct, SemanticNode node) {
    return new Unsupported(construct + " at " + node.getLocation());
  }
}
