/// Converts the state graph of a user's protocol to the data of the browser page.
@Internal
@NullMarked
package tern.harness.page;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
