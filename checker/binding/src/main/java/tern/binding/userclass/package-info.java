/// Support for running commands on a user's class, as in `tern explore org.example.Commit`.
///
/// [tern.binding.userclass.ClassPath] loads the class, `ProtocolFactory` creates an instance from
/// the values of `--set`, and [tern.binding.userclass.ClassBinding] presents it to the commands.
/// [tern.binding.userclass.SpecBinding] does so for a TLA+ spec.
@Internal
@NullMarked
package tern.binding.userclass;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
