package tern.page.substitutes;

/// The browser's substitute for the JDK's lock. It does nothing, since JavaScript has only one
/// thread.
public final class ReentrantLock {
  /// Does nothing, since no other thread can hold the lock.
  public void lock() {}

  /// Does nothing, since no other thread can wait for the lock.
  public void unlock() {}
}
