/// Model-checks and fuzzes a protocol written in Java. Implement [StateMachine], or [ActorSystem]
/// for a protocol with messages. State each requirement as a [Property], and run [Check] or [Fuzz].
///
/// In this example, two clients each read a counter and then write back one more. The check tries
/// every order of their steps, and prints the shortest one in which an update is lost:
///
/// ```java
/// import java.util.*;
/// import tern.checker.engine.Step;
/// import tern.harness.*;
///
/// record Counter() implements StateMachine<Counter.State, String> {
///   // `read` has the value that each client has read, and `done` the clients that have written.
///   record State(int value, Map<String, Integer> read, Set<String> done) {}
///
///   public State initial() {
///     return new State(0, Map.of(), Set.of());
///   }
///
///   public List<Step<State, String>> steps(State now) {
///     var steps = new ArrayList<Step<State, String>>();
///     for (var client : List.of("ann", "bob")) {
///       if (!now.read().containsKey(client)) {
///         var read = Copy.with(now.read(), client, now.value());
///         steps.add(new Step<>("Read(" + client + ")", new State(now.value(), read, now.done())));
///       } else if (!now.done().contains(client)) {
///         var done = Copy.with(now.done(), client);
///         var next = new State(now.read().get(client) + 1, now.read(), done);
///         steps.add(new Step<>("Write(" + client + ")", next));
///       }
///     }
///     return steps;
///   }
///
///   public static void main(String[] args) {
///     var check = Check.of(new Counter()).always("NoneLost", it -> it.value() == it.done().size());
///     System.out.println(check.run()); // in a test, call check.requireHolds()
///   }
/// }
/// ```
@NullMarked
package tern.harness;

import org.jspecify.annotations.NullMarked;
