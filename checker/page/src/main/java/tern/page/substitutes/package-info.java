/// Classes that replace others when the page is compiled for the browser. [Substitutes] lists them.
@Internal
@NullMarked
package tern.page.substitutes;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
