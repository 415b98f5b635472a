package tern.checker.conform;

import java.util.Locale;

/// One side of a comparison: the TLA+ spec, or the Java implementation (the kernel).
public enum Side {
  SPEC,
  KERNEL;

  Side other() {
    return this == SPEC ? KERNEL : SPEC;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
