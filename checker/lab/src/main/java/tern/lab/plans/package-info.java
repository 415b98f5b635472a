/// The plans that reproduce the findings on real Ceph.
@Internal
@NullMarked
package tern.lab.plans;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
