package tern.checker.value;

/// The tags of the binary encoding of values. The tag is the first byte of each value.
///
/// Strings, function domains and composite values (non-empty sets, tuples and functions) are
/// written in full once, and afterwards referred to by number. Each of the three kinds is numbered
/// separately, from 0. A string or domain gets its number where its encoding begins, and a
/// composite value where its encoding ends.
public final class Tag {
  public static final int FALSE = 0;
  public static final int TRUE = 1;

  /// An integer; its value follows.
  public static final int INT = 2;

  /// A string that has not been written before; its text follows.
  public static final int NEW_STRING = 3;

  /// A string that has been written before; its index among the strings written so far follows.
  public static final int OLD_STRING = 4;

  /// A tuple; its size and its elements follow.
  public static final int TUPLE = 5;

  /// A set; its size and its elements follow, in any order.
  public static final int SET = 6;

  /// A function with a new domain; its size, its sorted keys and its values follow.
  public static final int NEW_DOMAIN = 7;

  /// A function whose domain has been written before; that domain's index among the domains written
  /// so far follows, and then the function's values.
  public static final int OLD_DOMAIN = 8;

  /// A set, tuple or function that has been written before; its index among the composite values
  /// written so far follows.
  public static final int OLD_VALUE = 9;

  private Tag() {}
}
