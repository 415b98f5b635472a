package tern.engine;

import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/// Marks a package, type or member that is public only for Tern's own use. It is not part of the
/// stable API, and may change in any release. The kernel does not depend on the engine, and has its
/// own annotation of this name.
@Internal
@Documented
@Retention(RetentionPolicy.RUNTIME)
public @interface Internal {}
