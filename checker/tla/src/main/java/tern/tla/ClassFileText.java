package tern.tla;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/// The bytes of a class file, in which names can be looked up without loading a class.
public record ClassFileText(String bytes) {
  /// The tag of a text in the constant pool of a class file (JVMS 4.4.7).
  private static final char UTF8 = 1;

  public static ClassFileText of(byte[] classFile) {
    return new ClassFileText(new String(classFile, ISO_8859_1));
  }

  /// Whether the code has this ASCII name as a string, or as the name of a class or member.
  public boolean has(String name) {
    return bytes.contains(entry(name));
  }

  /// Whether the code uses TLC's values, as the Java override of a module must.
  public boolean usesTlcValues() {
    return bytes.contains("tlc2/value/");
  }

  /// Returns the class file with another text in place of `name`.
  public byte[] replacing(String name, String other) {
    return bytes.replace(entry(name), entry(other)).getBytes(ISO_8859_1);
  }

  /// Returns the tag, the length in two bytes, and the text. A name has under 256 bytes.
  private static String entry(String name) {
    return String.valueOf(new char[] {UTF8, 0, (char) name.length()}) + name;
  }
}
