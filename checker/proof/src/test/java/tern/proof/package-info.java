/// Proves the theorems of `spec/ManyMigrationsProof.tla`. [ProofModule] parses the text and splits
/// each theorem into obligations, [Translator] turns these into SMT-LIB, and [Z3] decides them.
@org.jspecify.annotations.NullMarked
package tern.proof;
