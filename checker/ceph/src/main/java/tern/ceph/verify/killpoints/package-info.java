/// Implements `tern killpoints`. It crashes the exporter, the importer or both at the kill points
/// of Ceph's migrator, in the model, and compares the final owner of the subtree with the expected
/// owner.
@Internal
@NullMarked
package tern.ceph.verify.killpoints;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
