/// Tests ordinary Java code against a TLA+ spec. Begin with [tern.spec.Spec].
///
/// In this spec, `Inbox.tla`, the network chooses which message arrives, and a replica must ignore
/// a late one:
///
/// ```tla
/// ---- MODULE Inbox ----
/// EXTENDS Naturals
/// VARIABLES net, version
/// Init == net = {1, 2} /\ version = 0
/// Deliver == \E m \in net : net' = net \ {m} /\ version' = IF m > version THEN m ELSE version
/// ====
/// ```
///
/// Its configuration is `Inbox.cfg`:
///
/// ```cfg
/// INIT Init NEXT Deliver
/// ```
///
/// A *driver* has a method for each action, and one that shows the code's state. Tern calls them in
/// every order that the spec allows, and prints what it has covered. Without the call of `max`, the
/// test would fail with the steps `Deliver(2), Deliver(1)`:
///
/// ```java
/// import java.nio.file.Path;
/// import java.util.Map;
/// import tern.spec.Spec;
///
/// class Replica {
///   private int version;
///
///   void deliver(int m) {
///     version = Math.max(version, m);
///   }
///
///   Map<String, ?> observe() {
///     return Map.of("version", version);
///   }
///
///   public static void main(String[] args) {
///     Spec.of(Path.of("Inbox.tla")).cover(Replica::new).requireComplete();
///   }
/// }
/// ```
///
/// Only the types that `docs/reference/library.md` lists under "Stability" are stable.
@NullMarked
package tern.spec;

import org.jspecify.annotations.NullMarked;
