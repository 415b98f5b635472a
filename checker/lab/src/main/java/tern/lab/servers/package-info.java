/// Implements `tern run`. It runs Tern's own servers as real processes on this machine, either
/// under load and faults or along a given trace, and checks their steps against the kernel.
@Internal
@NullMarked
package tern.lab.servers;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
