package tern.engine.reflect;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// Reads from a class file which fields each method reads, and which methods it calls. The format
/// is in chapters 4 and 6 of the JVM specification; Java 21 has no API for it.
final class MemberUses {
  /// The name that a class file gives to constructors.
  private static final String CONSTRUCTOR = "<init>";

  // Opcodes.
  private static final int TABLESWITCH = 0xaa;
  private static final int LOOKUPSWITCH = 0xab;
  private static final int ILOAD = 0x15;
  private static final int ALOAD_3 = 0x2d;
  private static final int RETURN = 0xb1;
  private static final int GETFIELD = 0xb4;
  private static final int PUTFIELD = 0xb5;
  private static final int INVOKEVIRTUAL = 0xb6;
  private static final int INVOKEINTERFACE = 0xb9;
  private static final int WIDE = 0xc4;
  private static final int IINC = 0x84;

  /// The length of each instruction in bytes, by opcode, or 0 if it varies.
  private static final String LENGTHS =
      "1111111111111111" // 0x00
          + "2323322222111111"
          + "1111111111111111"
          + "1111112222211111"
          + "1111111111111111" // 0x40
          + "1111111111111111"
          + "1111111111111111"
          + "1111111111111111"
          + "1111311111111111" // 0x80
          + "1111111113333333"
          + "3333333332001111"
          + "1133333335532311"
          + "3311043355"; // 0xc0

  private final ByteBuffer file;

  /// The position of each entry of the constant pool, after its tag.
  private final int[] constants;

  private final List<Use> uses = new ArrayList<>();

  /// The number of instructions in constructors that do more than assign a parameter to a field.
  private int constructorInstructions;

  /// An instruction in `method` that reads a field or calls a method of the class `owner`.
  record Use(String method, boolean isField, String owner, String member) {}

  private MemberUses(byte[] classFile) {
    file = ByteBuffer.wrap(classFile).position(8); // after the magic number and the version
    constants = new int[file.getChar()];
    readConstants();
    skip(6); // flags, class and superclass
    skip(2 * file.getChar()); // interfaces
    readMembers(); // fields
    readMembers(); // methods
  }

  /// Returns the uses in all methods of a class file.
  ///
  /// @throws RuntimeException if the file is not in a known format
  static List<Use> of(byte[] classFile) {
    return new MemberUses(classFile).uses;
  }

  /// Whether the constructors in a class file do no more than assign parameters to fields, apart
  /// from one call of the superclass's constructor.
  ///
  /// @throws RuntimeException if the file is not in a known format
  static boolean constructorOnlyAssigns(byte[] classFile) {
    return new MemberUses(classFile).constructorInstructions <= 1;
  }

  private void readConstants() {
    for (int i = 1; i < constants.length; i++) {
      int tag = file.get();
      constants[i] = file.position();
      switch (tag) {
        case 1 -> skip(file.getChar()); // a text
        case 7, 8, 16, 19, 20 -> skip(2); // the index of a text, as for a class
        case 15 -> skip(3); // a method handle
        case 3, 4, 9, 10, 11, 12, 17, 18 -> skip(4); // an int, a float, or two indices
        case 5, 6 -> { // a long or a double takes two entries
          skip(8);
          i++;
        }
        default -> throw new IllegalArgumentException("unknown kind of constant: " + tag);
      }
    }
  }

  private void readMembers() {
    for (int members = file.getChar(); members > 0; members--) {
      skip(2); // flags
      var name = text(file.getChar());
      skip(2); // descriptor
      for (int attributes = file.getChar(); attributes > 0; attributes--) {
        boolean isCode = text(file.getChar()).equals("Code");
        int length = file.getInt();
        if (isCode) {
          int lengthAt = file.position() + 4; // after the sizes of the stack and of the locals
          scan(name, file.slice(lengthAt + Integer.BYTES, file.getInt(lengthAt)));
        }
        skip(length);
      }
    }
  }

  private void scan(String method, ByteBuffer code) {
    for (int at = 0; at < code.limit(); at = next(code, at)) {
      int opcode = Byte.toUnsignedInt(code.get(at));
      if (opcode == GETFIELD || (opcode >= INVOKEVIRTUAL && opcode <= INVOKEINTERFACE)) {
        int member = code.getChar(at + 1);
        var owner = nameIn(firstIndex(member));
        uses.add(new Use(method, opcode == GETFIELD, owner, nameIn(secondIndex(member))));
      }
      if (method.equals(CONSTRUCTOR) && !isAssigning(opcode)) {
        constructorInstructions++;
      }
    }
  }

  private static boolean isAssigning(int opcode) {
    return (opcode >= ILOAD && opcode <= ALOAD_3) || opcode == PUTFIELD || opcode == RETURN;
  }

  /// Returns the position of the instruction after the one at `at`.
  private static int next(ByteBuffer code, int at) {
    int opcode = Byte.toUnsignedInt(code.get(at));
    int table = ((at + 4) & ~3) + 4; // after a switch's padding and default target
    return switch (opcode) {
      // The lowest and the highest key, then a target for each key in that range.
      case TABLESWITCH -> table + 8 + 4 * (code.getInt(table + 4) - code.getInt(table) + 1);
      // The number of cases, then a key and a target for each.
      case LOOKUPSWITCH -> table + 4 + 8 * code.getInt(table);
      case WIDE -> at + (Byte.toUnsignedInt(code.get(at + 1)) == IINC ? 6 : 4);
      default -> at + LENGTHS.charAt(opcode) - '0';
    };
  }

  /// Returns the name in a constant that describes a class, or a member's name and type.
  private String nameIn(int constant) {
    return text(firstIndex(constant));
  }

  /// Returns the index of the first constant that a constant refers to.
  private int firstIndex(int constant) {
    return file.getChar(constants[constant]);
  }

  private int secondIndex(int constant) {
    return file.getChar(constants[constant] + Character.BYTES);
  }

  private String text(int constant) {
    int lengthAt = constants[constant];
    return new String(
        file.array(), lengthAt + Character.BYTES, file.getChar(lengthAt), StandardCharsets.UTF_8);
  }

  private void skip(int bytes) {
    file.position(file.position() + bytes);
  }
}
