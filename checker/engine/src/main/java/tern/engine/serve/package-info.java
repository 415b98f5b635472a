/// Gives the browser page the state graph of a user's protocol: whole for `tern page`
/// ([PageGraph]), or in the parts that the page asks for under `tern serve` ([ServedGraph]).
@NullMarked
package tern.engine.serve;

import org.jspecify.annotations.NullMarked;
