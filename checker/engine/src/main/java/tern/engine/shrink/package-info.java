/// Shortens the violations that random walks have found. [Triage] picks the distinct ones, and
/// [Shrinker] shortens each.
@NullMarked
package tern.engine.shrink;

import org.jspecify.annotations.NullMarked;
