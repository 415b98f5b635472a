/// The Java side of the browser page, which runs the kernel for the page's scripts. This package is
/// compiled to JavaScript, and also runs on a JVM for the tests.
///
/// ```text
/// page ──Main──▶ tern.ceph.play.PlaySession ──▶ RunDescription ──▶ Json ──▶ page
/// ```
@Internal
@NullMarked
package tern.page;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
