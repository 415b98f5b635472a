/// The commands `page`, `serve`, `assignment`, `run` and `ceph`.
@Internal
@NullMarked
package tern.cli.learn;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
