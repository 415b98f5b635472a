package tern.engine.reflect;

/// Thrown if the module of a user's class does not allow reflection. It is never reported as a
/// failure of the user's code.
public final class ClosedPackageException extends IllegalStateException {
  private static final long serialVersionUID = 1;

  public ClosedPackageException(Class<?> type) {
    super(
        "Tern cannot read %s; add \"opens %s;\" to the module-info.java of %s"
            .formatted(type.getName(), type.getPackageName(), type.getModule().getName()));
  }
}
