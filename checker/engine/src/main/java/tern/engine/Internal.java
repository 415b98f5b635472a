package tern.engine;

import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/// Marks a package, type or member that is public only for Tern's own use, and may change in any
/// release. All of `tern.engine` and `tern.tla` is internal, and needs no mark. The kernel does not
/// depend on the engine, and has its own annotation of this name.
@Documented
@Retention(RetentionPolicy.RUNTIME)
public @interface Internal {}
