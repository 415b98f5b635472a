package tern.engine.reflect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import tern.engine.reflect.MemberUses.Use;

/// Compares the engine's reader of class files with the JDK's. The test is in this module because
/// the engine's own tests are compiled for Java 21, which lacks the JDK's reader.
class MemberUsesTest {
  @Test
  void agreesWithTheJdkOnTheClassesOfJavaUtil() throws IOException {
    try (var files = Files.walk(Path.of(URI.create("jrt:/java.base/java/util")))) {
      var classes = files.filter(it -> it.toString().endsWith(".class")).toList();
      assertTrue(classes.size() > 1000);
      for (var file : classes) {
        var bytes = Files.readAllBytes(file);
        var named = MemberUses.of(bytes);
        assertEquals(byTheJdk(bytes), named, file.toString());
      }
    }
  }

  private static List<Use> byTheJdk(byte[] bytes) {
    var uses = new ArrayList<Use>();
    for (var method : ClassFile.of().parse(bytes).methods()) {
      var name = method.methodName().stringValue();
      for (var element : method.code().map(CodeModel::elementList).orElse(List.of())) {
        if (element instanceof FieldInstruction it && it.opcode() == Opcode.GETFIELD) {
          uses.add(new Use(name, true, it.owner().asInternalName(), it.name().stringValue()));
        } else if (element instanceof InvokeInstruction it) {
          uses.add(new Use(name, false, it.owner().asInternalName(), it.name().stringValue()));
        }
      }
    }
    return uses;
  }
}
