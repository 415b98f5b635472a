/// The commands that start real servers or read their logs: `tern ceph ...` for real Ceph, and
/// `tern run` for Tern's own servers.
@Internal
@NullMarked
package tern.cli.lab;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
