package tern.tla.eval.value;

import java.util.Arrays;

/// A value without parts. Equal atoms are one object, unless they are large integers.
public final class Atom extends Val {
  public enum Kind {
    MODEL_VALUE,
    BOOLEAN,
    INTEGER,
    STRING,
    /// A set or a function from TLC whose parts have no [Order]. It can only be passed on.
    OPAQUE
  }

  public static final Atom FALSE = new Atom(Kind.BOOLEAN, 0, "FALSE");
  public static final Atom TRUE = new Atom(Kind.BOOLEAN, 1, "TRUE");

  /// The rank of each string that the spec's text lacks. TLC's order of these is unknown.
  static final int UNRANKED = Integer.MAX_VALUE;

  private static final int SMALLEST = -128;
  private static final Atom[] SMALL = new Atom[1 << 10];

  static {
    Arrays.setAll(SMALL, i -> new Atom(Kind.INTEGER, SMALLEST + i, ""));
  }

  final Kind kind;

  /// An integer's value, or the position of another atom in TLC's order.
  final int rank;

  private final String text;

  Atom(Kind kind, int rank, String text) {
    this.kind = kind;
    this.rank = rank;
    this.text = text;
  }

  public static Atom of(boolean truth) {
    return truth ? TRUE : FALSE;
  }

  public static Atom of(int integer) {
    int index = integer - SMALLEST;
    return index >= 0 && index < SMALL.length ? SMALL[index] : new Atom(Kind.INTEGER, integer, "");
  }

  static Atom[] smallIntegers() {
    return SMALL.clone();
  }

  public Kind kind() {
    return kind;
  }

  /// Returns the characters of a string, or the way to write any other atom.
  public String text() {
    return kind == Kind.INTEGER ? Integer.toString(rank) : text;
  }

  /// Whether a value is a model value that TLC takes to differ from every other value. That is not
  /// so for a typed one such as `p_1`, which may be compared only with model values.
  static boolean isUntypedModelValue(Val value) {
    return value instanceof Atom atom && atom.kind == Kind.MODEL_VALUE && atom.type() == 0;
  }

  /// Returns the letter before the underscore of a typed model value, or else 0.
  char type() {
    return text.length() > 2 && text.charAt(1) == '_' ? text.charAt(0) : 0;
  }
}
