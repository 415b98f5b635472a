/// The most general form of a protocol: a [NodeSystem] has pure nodes, and channels between them.
/// The package `tern.harness` offers simpler forms, and checks all of them.
@NullMarked
package tern.checker.engine;

import org.jspecify.annotations.NullMarked;
