/// The language in which a user describes a state to search for.
@Internal
@NullMarked
package tern.checker.ceph.situation;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
