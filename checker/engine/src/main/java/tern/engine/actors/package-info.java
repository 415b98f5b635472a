/// Runs actors as nodes. [ActorDeclarations] collects a system's definition, and [ActorNodes] turns
/// its handlers, timers, crashes and the faults of its network into moves. [StableText] is here
/// because the names of any protocol's steps include those of actors' events.
@NullMarked
package tern.engine.actors;

import org.jspecify.annotations.NullMarked;
