/// Classes that replace others when the page is compiled for the browser. [Substitutes] lists them.
///
/// Internal: this package may change with any release.
@NullMarked
package tern.page.instead;

import org.jspecify.annotations.NullMarked;
