package tern.tla.child;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/// Inserts calls of [TlcRepairs] into classes of the bundled TLC. No call adds a branch, so the
/// classes keep their stack maps.
///
/// Classes are named by strings here, since a changed one must be defined before anything loads it.
final class TlcPatches {
  private static final String REPAIRS = "tern/tla/child/TlcRepairs";
  private static final String VALUES = "tlc2/value/impl/";

  /// The place of a repair that corrects a method's result, which it receives first.
  private static final String RESULT = "return";

  /// The place of a repair that replaces each multiplication.
  private static final String PRODUCT = "*";

  /// For each package with a patch, a class that has none, and in whose name others can be defined.
  private static final List<String> NEIGHBOURS =
      List.of(
          VALUES + "Applicable",
          "tlc2/module/BuiltInModuleHelper",
          "tlc2/tool/impl/SymbolNodeValueLookupProvider",
          "tlc2/tool/liveness/ILiveCheck");

  /// A class stands before those whose verification loads it.
  private static final List<Patch> PATCHES =
      List.of(
          new Patch(VALUES + "FcnRcdValue", "deepCopy", RESULT, "withOwnDomain", List.of()),
          new Patch(VALUES + "FcnLambdaValue", "toTuple", RESULT, "withUpdates", List.of(0)),
          new Patch(
              VALUES + "FcnLambdaValue", "toFcnRcd", "takeExcept", "updateByCopies", List.of()),
          new Patch(VALUES + "SetOfFcnsValue", "equals", RESULT, "equalSets", List.of(0, 1)),
          new Patch(VALUES + "OpLambdaValue", "apply", "eval", "evalLambda", List.of()),
          new Patch("tlc2/module/TLC", "TLCEval", RESULT, "asSequence", List.of()),
          new Patch("tlc2/tool/liveness/LNConj", "toDNF", PRODUCT, "product", List.of()),
          new Patch(
              "tlc2/tool/liveness/TBPar", "isLocallyConsistent", RESULT, "lacksFalse", List.of(0)),
          new Patch("tlc2/tool/impl/Tool", "evalApplImpl", "setValue", "cacheIfFixed", List.of(5)));

  /// A change to one method.
  ///
  /// @param place [#RESULT], [#PRODUCT], or the name of a method whose calls `repair` replaces
  /// @param passed the parameters of `method` that `repair` also receives; 0 is `this`
  private record Patch(
      String owner, String method, String place, String repair, List<Integer> passed) {}

  private TlcPatches() {}

  /// Defines the changed classes. Fails if one has been loaded already.
  static void install() throws IOException, ReflectiveOperationException {
    var owners = new LinkedHashSet<String>();
    for (var patch : PATCHES) {
      owners.add(patch.owner);
    }
    for (var owner : owners) {
      try (var in = ClassLoader.getSystemResourceAsStream(owner + ".class")) {
        var reader = new ClassReader(in);
        var writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
        reader.accept(new ClassPatcher(owner, writer), 0);
        lookupBeside(owner).defineClass(writer.toByteArray());
      }
    }
  }

  private static MethodHandles.Lookup lookupBeside(String owner)
      throws ReflectiveOperationException {
    var prefix = owner.substring(0, owner.lastIndexOf('/') + 1);
    for (var neighbour : NEIGHBOURS) {
      if (neighbour.startsWith(prefix)) {
        var type = ClassLoader.getSystemClassLoader().loadClass(neighbour.replace('/', '.'));
        return MethodHandles.privateLookupIn(type, MethodHandles.lookup());
      }
    }
    throw new IllegalArgumentException(owner + " has no neighbour");
  }

  private static final class ClassPatcher extends ClassVisitor {
    private final String owner;

    ClassPatcher(String owner, ClassWriter writer) {
      super(Opcodes.ASM9, writer);
      this.owner = owner;
    }

    @Override
    public MethodVisitor visitMethod(
        int access, String name, String descriptor, String signature, String[] thrown) {
      var writer = super.visitMethod(access, name, descriptor, signature, thrown);
      for (var patch : PATCHES) {
        if (patch.owner.equals(owner) && patch.method.equals(name)) {
          return new MethodPatcher(patch, Type.getMethodType(descriptor), writer);
        }
      }
      return writer;
    }
  }

  private static final class MethodPatcher extends MethodVisitor {
    private final Patch patch;
    private final Type method;

    MethodPatcher(Patch patch, Type method, MethodVisitor writer) {
      super(Opcodes.ASM9, writer);
      this.patch = patch;
      this.method = method;
    }

    @Override
    public void visitInsn(int opcode) {
      if (patch.place.equals(PRODUCT) && opcode == Opcodes.IMUL) {
        callRepair(Type.INT_TYPE, List.of(Type.INT_TYPE, Type.INT_TYPE));
        return;
      } else if (patch.place.equals(RESULT)
          && opcode == method.getReturnType().getOpcode(Opcodes.IRETURN)) {
        callRepair(method.getReturnType(), List.of(method.getReturnType()));
      }
      super.visitInsn(opcode);
    }

    @Override
    public void visitMethodInsn(
        int opcode, String receiver, String name, String descriptor, boolean isInterface) {
      if (name.equals(patch.place)) {
        var operands = new ArrayList<>(List.of(Type.getArgumentTypes(descriptor)));
        operands.addFirst(Type.getObjectType(receiver));
        callRepair(Type.getReturnType(descriptor), operands);
      } else {
        super.visitMethodInsn(opcode, receiver, name, descriptor, isInterface);
      }
    }

    /// Calls the repair with the operands on the stack, and with the passed parameters.
    private void callRepair(Type result, List<Type> operands) {
      var parameters = new ArrayList<>(operands);
      for (int slot : patch.passed) {
        var type =
            slot == 0 ? Type.getObjectType(patch.owner) : method.getArgumentTypes()[slot - 1];
        super.visitVarInsn(type.getOpcode(Opcodes.ILOAD), slot);
        parameters.add(type);
      }
      var descriptor = Type.getMethodDescriptor(result, parameters.toArray(new Type[0]));
      super.visitMethodInsn(
          Opcodes.INVOKESTATIC, REPAIRS, patch.repair, descriptor, /* isInterface= */ false);
    }
  }
}
