/// Runs actors as nodes. [ActorDeclarations] collects a system's definition, and [ActorNodes] turns
/// its handlers, timers, crashes and the faults of its network into moves.
@NullMarked
package tern.engine.actors;

import org.jspecify.annotations.NullMarked;
