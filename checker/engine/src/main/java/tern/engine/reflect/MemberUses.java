package tern.engine.reflect;

import java.lang.classfile.ClassFile;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.constant.ConstantDescs;
import java.util.ArrayList;
import java.util.List;

/// Reads from a class file which fields each method reads, and which methods it calls.
final class MemberUses {
  /// An instruction in `method` that reads a field or calls a method of the class `owner`.
  record Use(String method, boolean isField, String owner, String member) {}

  private MemberUses() {}

  /// Returns the uses in all methods of a class file.
  ///
  /// @throws IllegalArgumentException if the file is not in a known format
  static List<Use> of(byte[] classFile) {
    var uses = new ArrayList<Use>();
    for (var method : ClassFile.of().parse(classFile).methods()) {
      for (var instruction : instructions(method)) {
        if (instruction instanceof FieldInstruction it && it.opcode() == Opcode.GETFIELD) {
          uses.add(use(method, true, it.field()));
        } else if (instruction instanceof InvokeInstruction it) {
          uses.add(use(method, false, it.method()));
        }
      }
    }
    return uses;
  }

  /// Whether the constructors in a class file do no more than assign parameters to fields, apart
  /// from one call of the superclass's constructor.
  ///
  /// @throws IllegalArgumentException if the file is not in a known format
  static boolean constructorOnlyAssigns(byte[] classFile) {
    long others =
        ClassFile.of().parse(classFile).methods().stream()
            .filter(it -> it.methodName().equalsString(ConstantDescs.INIT_NAME))
            .flatMap(it -> instructions(it).stream())
            .filter(it -> !isAssigning(it))
            .count();
    return others <= 1;
  }

  private static boolean isAssigning(Instruction instruction) {
    return instruction instanceof LoadInstruction
        || instruction.opcode() == Opcode.PUTFIELD
        || instruction.opcode() == Opcode.RETURN;
  }

  private static List<Instruction> instructions(MethodModel method) {
    return method.code().stream()
        .flatMap(code -> code.elementStream())
        .filter(Instruction.class::isInstance)
        .map(Instruction.class::cast)
        .toList();
  }

  private static Use use(MethodModel method, boolean isField, MemberRefEntry member) {
    return new Use(
        method.methodName().stringValue(),
        isField,
        member.owner().asInternalName(),
        member.name().stringValue());
  }
}
