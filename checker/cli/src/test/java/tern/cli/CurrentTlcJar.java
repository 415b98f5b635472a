package tern.cli;

import static java.lang.classfile.ClassFile.ACC_PUBLIC;
import static java.lang.classfile.ClassFile.ACC_STATIC;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.lang.classfile.AccessFlags;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.MethodModel;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import tern.tla.tlc.TlcJar;
import tlc2.output.IMessagePrinterRecorder;

/// Copies the bundled TLC, and hides each class and member that Tern names and a current TLC lacks.
/// The copy also has the two classes by which Tern recognises a current TLC.
final class CurrentTlcJar {
  /// Each new name has the length of the old one, so the class files stay valid.
  private static final Map<String, String> RENAMED =
      Map.of(
          "tlc2/value/impl/Applicable", "tlc2/value/impl/Functional",
          "tlc2/output/MPRecorder", "tlc2/output/MPListener",
          "tla2sany/configuration/Configuration", "tla2sany/configuration/OperatorTable",
          "getAborts", "getFatals");

  private static final String HIDDEN_CONSTRUCTOR =
      "(Ltla2sany/semantic/SymbolNode;[Ltla2sany/semantic/ExprOrOpArgNode;"
          + "Ltla2sany/st/TreeNode;Ltla2sany/semantic/ModuleNode;)V";

  private CurrentTlcJar() {}

  static Path write(Path file) throws IOException {
    try (var in = new ZipFile(TlcJar.bundled().path().toFile());
        var out = new ZipOutputStream(Files.newOutputStream(file))) {
      out.setLevel(0);
      for (var entry : Collections.list(in.entries())) {
        add(
            out,
            entry.getName(),
            changed(entry.getName(), in.getInputStream(entry).readAllBytes()));
      }
      for (var type :
          List.of(IMessagePrinterRecorder.class, IMessagePrinterRecorder.Adapter.class)) {
        var name = type.getName().replace('.', '/') + ".class";
        try (var code = Objects.requireNonNull(type.getResourceAsStream("/" + name))) {
          add(out, name, code.readAllBytes());
        }
      }
      var reader = ClassDesc.of("tlc2.module.TLCGetSet");
      add(out, "tlc2/module/TLCGetSet.class", ClassFile.of().build(reader, _ -> {}));
    }
    return file;
  }

  private static byte[] changed(String name, byte[] content) {
    return switch (name) {
      case "tlc2/output/MP.class" -> transform(content, addingSetRecorder());
      case "tla2sany/semantic/OpApplNode.class" -> transform(content, hidingConstructor());
      default -> content;
    };
  }

  private static byte[] transform(byte[] code, ClassTransform transform) {
    return ClassFile.of().transformClass(ClassFile.of().parse(code), transform);
  }

  private static ClassTransform addingSetRecorder() {
    var recorder = ClassDesc.of(IMessagePrinterRecorder.class.getName());
    var adapter = ClassDesc.of(IMessagePrinterRecorder.Adapter.class.getName());
    var type = MethodTypeDesc.of(CD_void, recorder);
    return ClassTransform.endHandler(it ->
        it.withMethodBody(
            "setRecorder",
            type,
            ACC_PUBLIC | ACC_STATIC,
            code -> code.aload(0).invokestatic(adapter, "install", type).return_()));
  }

  private static ClassTransform hidingConstructor() {
    return (builder, element) -> {
      if (element instanceof MethodModel it && it.methodType().equalsString(HIDDEN_CONSTRUCTOR)) {
        builder.transformMethod(
            it,
            (method, part) -> {
              if (part instanceof AccessFlags) {
                method.withFlags(0);
              } else {
                method.with(part);
              }
            });
      } else {
        builder.with(element);
      }
    };
  }

  private static void add(ZipOutputStream out, String name, byte[] content) throws IOException {
    out.putNextEntry(new ZipEntry(renamed(name)));
    out.write(renamed(new String(content, ISO_8859_1)).getBytes(ISO_8859_1));
  }

  private static String renamed(String text) {
    for (var it : RENAMED.entrySet()) {
      text = text.replace(it.getKey(), it.getValue());
    }
    return text;
  }
}
