/// What a run on a model of Ceph has established, as a value and as a summary in words.
@Internal
@NullMarked
package tern.ceph.model.claims;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
