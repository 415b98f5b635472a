/// Classes that stand in for others in a browser: [Substitutes] lists them.
///
/// Internal: this package may change with any release.
@NullMarked
package tern.page.instead;

import org.jspecify.annotations.NullMarked;
