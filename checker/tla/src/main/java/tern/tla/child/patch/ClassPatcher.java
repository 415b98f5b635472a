package tern.tla.child.patch;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_boolean;
import static java.lang.constant.ConstantDescs.CD_int;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.attribute.StackMapTableAttribute;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.OperatorInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Applies [patches][Patch] to a class file. No patch adds a branch, so each method keeps its stack
/// map, which would be slow to compute.
final class ClassPatcher implements ClassTransform {
  private static final ClassFile FILES = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS);

  private final List<Patch> patches;
  private final Set<Patch> unused = Collections.newSetFromMap(new IdentityHashMap<>());

  private ClassPatcher(List<Patch> patches) {
    this.patches = patches;
    unused.addAll(patches);
  }

  /// Returns the changed class file. Fails if a patch matches no place.
  static byte[] patch(byte[] file, List<Patch> patches) {
    var patcher = new ClassPatcher(patches);
    byte[] changed = FILES.transformClass(FILES.parse(file), patcher);
    if (!patcher.unused.isEmpty()) {
      throw new IllegalStateException("TLC has no place for " + patcher.unused);
    }
    return changed;
  }

  @Override
  public void accept(ClassBuilder type, ClassElement member) {
    var own = new ArrayList<Patch>();
    for (var patch : patches) {
      if (member instanceof MethodModel it && patch.appliesTo(it)) {
        own.add(patch);
      }
    }
    if (member instanceof MethodModel it && !own.isEmpty()) {
      type.transformMethod(it, MethodTransform.transformingCode(new MethodPatcher(it, own)));
    } else {
      type.with(member);
    }
  }

  private final class MethodPatcher implements CodeTransform {
    private final MethodModel method;
    private final List<Patch> own;

    MethodPatcher(MethodModel method, List<Patch> own) {
      this.method = method;
      this.own = own;
    }

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
      for (var patch : own) {
        var operands = operands(patch, element);
        if (operands != null) {
          callRepair(code, patch, operands);
          if (patch.place() != Patch.Place.RESULT) {
            return;
          }
        }
      }
      code.with(element);
    }

    @Override
    public void atEnd(CodeBuilder code) {
      var map = method.code().orElseThrow().findAttribute(Attributes.stackMapTable());
      if (map.isPresent()) {
        code.with(StackMapTableAttribute.of(map.get().entries()));
      }
    }

    /// Returns the types that the repair takes from the stack and leaves on it, or null if the
    /// patch does not apply to this instruction.
    private @Nullable MethodTypeDesc operands(Patch patch, CodeElement element) {
      var result = method.methodTypeSymbol().returnType();
      return switch (patch.place()) {
        case RESULT ->
            element instanceof ReturnInstruction ? MethodTypeDesc.of(result, result) : null;
        case CALL ->
            element instanceof InvokeInstruction it && matches(it, patch.subject())
                ? withReceiver(
                    it.typeSymbol(), it.opcode() == Opcode.INVOKESTATIC, it.owner().asSymbol())
                : null;
        case OPERATOR ->
            element instanceof OperatorInstruction it && it.opcode().name().equals(patch.subject())
                ? MethodTypeDesc.of(CD_int, CD_int, CD_int)
                : null;
        case TEST ->
            element instanceof TypeCheckInstruction it
                    && it.opcode() == Opcode.INSTANCEOF
                    && it.type().name().equalsString(patch.subject())
                ? MethodTypeDesc.of(CD_boolean, CD_Object)
                : null;
      };
    }

    private void callRepair(CodeBuilder code, Patch patch, MethodTypeDesc operands) {
      boolean isStatic = method.flags().has(AccessFlag.STATIC);
      var parameters =
          withReceiver(
              method.methodTypeSymbol(), isStatic, ClassDesc.ofInternalName(patch.owner()));
      var signature = operands;
      for (int index : patch.passed()) {
        var type = parameters.parameterType(index);
        var before = parameters.parameterList().subList(0, index);
        int slot = 0;
        for (var earlier : before) {
          slot += TypeKind.from(earlier).slotSize();
        }
        code.loadLocal(TypeKind.from(type), slot);
        signature = signature.insertParameterTypes(signature.parameterCount(), type);
      }
      String[] repair = patch.repair().split("\\.", 2);
      code.invokestatic(
          ClassDesc.of(Patch.class.getPackageName(), repair[0]), repair[1], signature);
      unused.remove(patch);
    }
  }

  private static boolean matches(InvokeInstruction call, String start) {
    return call.name().stringValue().concat(call.type().stringValue()).startsWith(start);
  }

  private static MethodTypeDesc withReceiver(
      MethodTypeDesc type, boolean isStatic, ClassDesc owner) {
    return isStatic ? type : type.insertParameterTypes(0, owner);
  }
}
