/// The commands for a protocol that is a class of the user's: `tern explore org.example.Commit`.
///
/// ```text
/// command line ──OwnCommands──▶ Request ──▶ Exploring, Finding, Conforming, Replaying
///                                  │
/// class, --set ──ClassPath, Components──▶ ClassBinding
/// ```
///
/// Internal: this package may change with any release.
@NullMarked
package tern.checker.userclass;

import org.jspecify.annotations.NullMarked;
