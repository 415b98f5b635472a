/// Textbook protocols written as actors. Each is a record whose constructor without arguments gives
/// small constants, and each has a switch for a classic mistake.
@Internal
package tern.examples.actors;

import tern.engine.Internal;
