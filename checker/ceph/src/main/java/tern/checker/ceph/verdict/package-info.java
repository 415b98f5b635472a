/// The value that records what a run on a model of Ceph has established, and its summary in words.
@Internal
@NullMarked
package tern.checker.ceph.verdict;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
