package tern.tla.child.tree;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// Generates stand-ins for the libraries of the TLA+ proof system, and for [#TLC_EXT]. A stand-in
/// extends the modules that the library extends, and declares the operators that the statement of a
/// theorem may use. Evaluating such an operator is an error, so a stand-in never contributes a
/// value.
final class ProofLibraries {
  /// A standard module that the bundled TLC lacks. Many specs extend it without using it.
  static final String TLC_EXT = "TLCExt";

  // The kinds of parameter, each as the text that follows the parameter's name.
  private static final String VALUE = "";
  private static final String UNARY = "(_)";
  private static final String BINARY = "(_, _)";

  private static final List<Library> LIBRARIES =
      List.of(
          library("TLAPS", List.of()),
          library(TLC_EXT, List.of()),
          library(
              "NaturalsInduction",
              List.of("Integers"),
              operator("NatInductiveDefHypothesis", VALUE, VALUE, BINARY),
              operator("NatInductiveDefConclusion", VALUE, VALUE, BINARY),
              operator("FiniteNatInductiveDefHypothesis", VALUE, VALUE, BINARY, VALUE, VALUE),
              operator("FiniteNatInductiveDefConclusion", VALUE, VALUE, BINARY, VALUE, VALUE)),
          library(
              "WellFoundedInduction",
              List.of("NaturalsInduction"),
              operator("IsTransitivelyClosedOn", VALUE, VALUE),
              operator("IsWellFoundedOn", VALUE, VALUE),
              operator("SetLessThan", VALUE, VALUE, VALUE),
              operator("WFDefOn", VALUE, VALUE, BINARY),
              operator("OpDefinesFcn", VALUE, VALUE, BINARY),
              operator("WFInductiveDefines", VALUE, VALUE, BINARY),
              operator("WFInductiveUnique", VALUE, BINARY),
              operator("TransitiveClosureOn", VALUE, VALUE),
              operator("OpToRel", BINARY, VALUE),
              operator("PreImage", UNARY, VALUE, VALUE),
              operator("LexPairOrdering", VALUE, VALUE, VALUE, VALUE),
              operator("LexProductOrdering", VALUE, VALUE, VALUE)),
          library(
              "FiniteSetTheorems",
              List.of("FiniteSets", "Integers", "Functions", "WellFoundedInduction"),
              operator("FiniteSubsetsOf", VALUE),
              operator("StrictSubsetOrdering", VALUE)),
          library("SequenceTheorems", List.of("Sequences", "Functions")),
          library("BagsTheorems", List.of("Bags")),
          library("FunctionTheorems", List.of("Functions", "Integers", "FiniteSets")),
          library("FoldsTheorems", List.of("Folds", "FiniteSets")),
          library("FiniteSetsExtTheorems", List.of("FiniteSetsExt", "FiniteSets", "Integers")),
          library("GraphTheorems", List.of("Graphs", "Sequences")),
          library("QuorumTheorems", List.of("Quorum", "Integers", "FiniteSets")),
          library(
              "SequencesExtTheorems",
              List.of("Sequences", "SequencesExt", "Functions", "Integers", "WellFoundedInduction"),
              operator("StrictPrefixesDetermineDef", VALUE, BINARY),
              operator("StrictSuffixesDetermineDef", VALUE, BINARY),
              operator("TailInductiveDefHypothesis", VALUE, VALUE, VALUE, BINARY),
              operator("TailInductiveDefConclusion", VALUE, VALUE, VALUE, BINARY),
              operator("FrontInductiveDefHypothesis", VALUE, VALUE, VALUE, BINARY),
              operator("FrontInductiveDefConclusion", VALUE, VALUE, VALUE, BINARY)));

  private record Library(String name, List<String> extended, List<Operator> operators) {}

  private record Operator(String name, List<String> parameters) {}

  private ProofLibraries() {}

  private static Library library(String name, List<String> extended, Operator... operators) {
    return new Library(name, extended, List.of(operators));
  }

  private static Operator operator(String name, String... parameters) {
    return new Operator(name, List.of(parameters));
  }

  /// Returns the text of the stand-in for a module; empty if the module is no proof library.
  ///
  /// @param exists whether a module can be found; the stand-in extends only those that can
  static Optional<String> standIn(String module, Predicate<String> exists) {
    return LIBRARIES.stream()
        .filter(library -> library.name().equals(module))
        .findFirst()
        .map(library -> text(library, exists));
  }

  private static String text(Library library, Predicate<String> exists) {
    String extended = library.extended().stream().filter(exists).collect(joining(", "));
    String operators =
        library.operators().stream().map(it -> definition(library, it)).collect(joining());
    return "---- MODULE %s ----\n%s\n%s====\n"
        .formatted(
            library.name(),
            extended.isEmpty() ? "" : "EXTENDS " + extended,
            operators.isEmpty() ? "" : "LOCAL INSTANCE TLC\n" + operators);
  }

  private static String definition(Library library, Operator operator) {
    String parameters =
        IntStream.range(0, operator.parameters().size())
            .mapToObj(i -> "ternParameter" + i + operator.parameters().get(i))
            .collect(joining(", "));
    return "%s(%s) == Assert(FALSE, \"%1$s needs the real module %3$s: add it to the library\")\n"
        .formatted(operator.name(), parameters, library.name());
  }
}
