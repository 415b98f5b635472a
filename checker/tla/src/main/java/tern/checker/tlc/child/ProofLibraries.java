package tern.checker.tlc.child;

import static java.util.stream.Collectors.joining;

import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Generates stand-ins for the libraries of the TLA+ proof system. A stand-in extends the modules
/// that the library extends, and declares the operators that the statement of a theorem may use.
/// Evaluating such an operator is an error, so a stand-in never contributes a value.
final class ProofLibraries {
  /// Each entry has a library's name, a colon, the modules that it extends, and its operators. An
  /// operator's parameter `_` is a value, and a digit is an operator of that arity.
  private static final String LIBRARIES =
      """
      TLAPS:;
      NaturalsInduction: Integers NatInductiveDefHypothesis(__2) NatInductiveDefConclusion(__2)
        FiniteNatInductiveDefHypothesis(__2__) FiniteNatInductiveDefConclusion(__2__);
      WellFoundedInduction: NaturalsInduction IsTransitivelyClosedOn(__) IsWellFoundedOn(__)
        SetLessThan(___) WFDefOn(__2) OpDefinesFcn(__2) WFInductiveDefines(__2)
        WFInductiveUnique(_2) TransitiveClosureOn(__) OpToRel(2_) PreImage(1__)
        LexPairOrdering(____) LexProductOrdering(___);
      FiniteSetTheorems: FiniteSets Integers Functions WellFoundedInduction FiniteSubsetsOf(_)
        StrictSubsetOrdering(_);
      SequenceTheorems: Sequences Functions;
      BagsTheorems: Bags;
      FunctionTheorems: Functions Integers FiniteSets;
      FoldsTheorems: Folds FiniteSets;
      FiniteSetsExtTheorems: FiniteSetsExt FiniteSets Integers;
      GraphTheorems: Graphs Sequences;
      QuorumTheorems: Quorum Integers FiniteSets;
      SequencesExtTheorems: Sequences SequencesExt Functions Integers WellFoundedInduction
        StrictPrefixesDetermineDef(_2) StrictSuffixesDetermineDef(_2)
        TailInductiveDefHypothesis(___2) TailInductiveDefConclusion(___2)
        FrontInductiveDefHypothesis(___2) FrontInductiveDefConclusion(___2)
      """;

  private ProofLibraries() {}

  /// Returns the text of the stand-in for a module; empty if the module is no proof library.
  ///
  /// @param exists whether a module can be found; the stand-in extends only those that can
  static Optional<String> standIn(String module, Predicate<String> exists) {
    return Stream.of(LIBRARIES.split(";"))
        .map(entry -> entry.strip().split("[:\\s]+"))
        .filter(words -> words[0].equals(module))
        .findFirst()
        .map(words -> text(words, exists));
  }

  private static String text(String[] words, Predicate<String> exists) {
    String extended =
        Stream.of(words)
            .skip(1)
            .filter(it -> !it.contains("("))
            .filter(exists)
            .collect(joining(", "));
    String operators =
        Stream.of(words)
            .filter(it -> it.contains("("))
            .map(it -> operator(words[0], it))
            .collect(joining());
    return "---- MODULE %s ----\n%s\n%s====\n"
        .formatted(
            words[0],
            extended.isEmpty() ? "" : "EXTENDS " + extended,
            operators.isEmpty() ? "" : "LOCAL INSTANCE TLC\n" + operators);
  }

  private static String operator(String module, String signature) {
    String[] parts = signature.split("[()]", -1);
    String[] parameters = parts[1].split("");
    for (int i = 0; i < parameters.length; i++) {
      String arguments =
          switch (parameters[i]) {
            case "1" -> "(_)";
            case "2" -> "(_, _)";
            default -> "";
          };
      parameters[i] = "ternParameter" + i + arguments;
    }
    return "%s(%s) == Assert(FALSE, \"%1$s needs the real module %3$s: add it to the library\")\n"
        .formatted(parts[0], String.join(", ", parameters), module);
  }
}
