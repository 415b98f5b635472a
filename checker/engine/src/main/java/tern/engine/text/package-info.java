/// Formats counts, names and warnings, and makes a user's text safe to print.
@NullMarked
package tern.engine.text;

import org.jspecify.annotations.NullMarked;
