/// Reads the models, and their expected results in `manifest.json`. A model is a TLC configuration
/// under `spec/models`, used by both TLC and the Java checker.
@Internal
@NullMarked
package tern.ceph.model.file;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
