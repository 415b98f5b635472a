/// The phases of migrations, recoveries and sessions, and the kinds of message that can arrive in
/// each. They are the rows and columns of the coverage matrices.
@Internal
@NullMarked
package tern.ceph.model.phases;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
