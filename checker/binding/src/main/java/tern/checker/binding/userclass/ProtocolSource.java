package tern.checker.binding.userclass;

import java.util.List;
import java.util.function.Supplier;
import tern.checker.conform.LeftOutParts;

/// The form in which the protocol of a [ClassBinding] was given, with all that depends on the form.
sealed interface ProtocolSource {
  /// A Java class.
  ///
  /// @param purityWarnings the [warnings][Check#purityWarnings] about changes to the instance since
  ///   it was loaded
  record JavaClass(ClassPath classPath, Supplier<List<String>> purityWarnings)
      implements ProtocolSource {
    @Override
    public List<String> options() {
      return classPath.isDefault() ? List.of() : List.of("--class-path", classPath.text());
    }
  }

  /// A TLA+ spec, which TLC evaluates.
  record Spec(SpecMachine machine, List<String> options) implements ProtocolSource {
    @Override
    public String noun() {
      return "spec";
    }

    @Override
    public String simpleName(Object system) {
      return machine.moduleName();
    }

    @Override
    public List<String> constants(Object system) {
      return List.of();
    }

    @Override
    public List<String> leftOut() {
      return new LeftOutParts(machine.spec()).ofSearch();
    }
  }

  /// A system that Tern has built itself, such as the recording of a trace.
  record Generated() implements ProtocolSource {
    @Override
    public List<String> options() {
      return List.of();
    }
  }

  /// Returns the unquoted words of the command-line options that locate or configure the source.
  List<String> options();

  /// Returns the word that printed messages use for the protocol.
  default String noun() {
    return "protocol";
  }

  /// Returns the name of the class without its package, or the name of the module.
  default String simpleName(Object system) {
    return system.getClass().getSimpleName();
  }

  /// Returns the record components that `--set` can change, each as `NAME=VALUE`.
  default List<String> constants(Object system) {
    return ProtocolFactory.constants(system);
  }

  /// Returns the parts of the source that no search takes into account.
  default List<String> leftOut() {
    return List.of();
  }

  /// Returns the warnings about impure code, which only a user's class can have.
  default Supplier<List<String>> purityWarnings() {
    return List::of;
  }
}
