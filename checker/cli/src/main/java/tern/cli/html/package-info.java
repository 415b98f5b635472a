/// Delivers the browser page to the user: as a file, as a file with an embedded trace, or from a
/// local server. The Maven artifact `tern:page` builds the page.
@Internal
@NullMarked
package tern.cli.html;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
