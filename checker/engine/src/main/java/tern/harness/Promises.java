package tern.harness;

import java.util.List;

/// An interface through which a protocol declares its properties and its TLA+ module. [Check] and
/// [Fuzz] include the declared properties automatically. The `tern` command checks a property only
/// if it is declared here.
///
/// @param <S> a state
public interface Promises<S> {

  /// Returns the properties that the protocol must satisfy (default: none).
  default List<Property<S>> properties() {
    return List.of();
  }

  /// Returns the TLA+ module that specifies the same states and steps. The default, an empty
  /// string, means `NAME.tla`, where `NAME` is the name of the class.
  default String module() {
    return "";
  }
}
