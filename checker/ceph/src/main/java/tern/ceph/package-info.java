/// Connects the commands to Ceph's models, through [CephBinding].
///
/// The packages below read a model (`model`), verify it (`verify`), fuzz it (`fuzz`), and describe
/// and explain its traces (`trace`, `explain`).
@Internal
@NullMarked
package tern.ceph;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
