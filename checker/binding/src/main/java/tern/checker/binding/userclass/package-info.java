/// Support for running commands on a user's class, as in `tern explore org.example.Commit`.
///
/// [tern.checker.binding.userclass.ClassPath] loads the class, `ProtocolFactory` creates an
/// instance from the values of `--set`, and [tern.checker.binding.userclass.ClassBinding] presents
/// it to the commands. [tern.checker.binding.userclass.SpecBinding] does so for a TLA+ spec.
@Internal
@NullMarked
package tern.checker.binding.userclass;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
