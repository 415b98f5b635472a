/// The interface between the commands and a protocol. [tern.binding.Binding] has one implementation
/// for Ceph's models, one for a user's class and one for a user's spec.
@Internal
@NullMarked
package tern.binding;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
