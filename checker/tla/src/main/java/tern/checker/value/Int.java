package tern.checker.value;

/// A TLA+ integer, limited to 32 bits as in TLC.
public record Int(int number) implements Value {
  private static final Int[] SMALL = new Int[256];

  static {
    for (int i = 0; i < SMALL.length; i++) {
      SMALL[i] = new Int(i);
    }
  }

  public static Int of(int number) {
    return number >= 0 && number < SMALL.length ? SMALL[number] : new Int(number);
  }

  // The equals and hashCode methods are explicit for speed, as in Str.
  @Override
  public boolean equals(Object other) {
    return other instanceof Int that && number == that.number;
  }

  @Override
  public int hashCode() {
    return number;
  }

  @Override
  public String toString() {
    return Integer.toString(number);
  }
}
