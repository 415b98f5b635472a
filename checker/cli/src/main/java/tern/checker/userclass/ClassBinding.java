package tern.checker.userclass;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import tern.checker.engine.NodeSystem;
import tern.harness.Check;
import tern.harness.Promises;
import tern.harness.Property;
import tern.harness.Walk;
import tern.tla.UserError;
import tern.tla.trace.TraceHead;

/// A protocol that is a class of the user's.
///
/// @param name of the class, as it was given
/// @param set the values of its components
/// @param system the protocol itself; nobody here knows its types
record ClassBinding(
    String name,
    ClassPath classPath,
    SortedMap<String, String> set,
    NodeSystem<Object, Object, Object, Object> system) {

  ClassBinding {
    set = Collections.unmodifiableSortedMap(new TreeMap<>(set));
  }

  @SuppressWarnings("unchecked") // its values go from one of its functions to another
  static ClassBinding load(String name, ClassPath classPath, SortedMap<String, String> set) {
    var type = classPath.load(name);
    if (!NodeSystem.class.isAssignableFrom(type)) {
      throw new UserError(
          name + " is no protocol: it implements neither StateMachine nor NodeSystem");
    }
    var protocol = (NodeSystem<Object, Object, Object, Object>) Components.create(name, type, set);
    var _ = Check.of(protocol); // says whether it is pure
    return new ClassBinding(name, classPath, set, protocol);
  }

  /// Its name without the package.
  String simpleName() {
    return system.getClass().getSimpleName();
  }

  /// The state that it begins in, or the first of several.
  Object initial() {
    return new Walk<>(system).state();
  }

  /// Whether it has several initial states, so that a trace has to say which.
  boolean mayBeginElsewhere() {
    return system.starts().size() > 1;
  }

  @SuppressWarnings("unchecked") // a protocol makes promises about its own states
  List<Property<Object>> properties() {
    return system instanceof Promises<?> promises
        ? ((Promises<Object>) promises).properties()
        : List.of();
  }

  /// How a trace of it begins.
  TraceHead head() {
    return new TraceHead(name, null, List.of(), set, null);
  }
}
