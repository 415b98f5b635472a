package tern.tla.child.patch;

import static java.lang.classfile.Opcode.IADD;
import static java.lang.classfile.Opcode.IMUL;
import static tern.tla.child.patch.Patch.call;
import static tern.tla.child.patch.Patch.operator;
import static tern.tla.child.patch.Patch.result;
import static tern.tla.child.patch.Patch.test;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/// Restores the meaning of TLA+ where the bundled TLC computes a wrong result, by inserting calls
/// of repairs into its classes. A number in a repair's comment is that of an issue of
/// tlaplus/tlaplus. Five further patches repair nothing: four insert the [PremiseSearch], and
/// [ConstantRepairs#level] shortens the start.
///
/// This class runs in the parent JVM, and loads neither TLC nor the repairs.
public final class TlcPatches {
  private static final String VALUE = "tlc2/value/impl/";
  private static final String MODULE = "tlc2/module/";
  private static final String LIVENESS = "tlc2/tool/liveness/";
  private static final String COMPONENT = LIVENESS + "LiveWorker.checkComponent";
  private static final String TOOL = "tlc2/tool/impl/Tool";
  private static final String EVAL_IN_ONE_STATE =
      "eval(Ltla2sany/semantic/SemanticNode;Ltlc2/util/Context;Ltlc2/tool/TLCState;Ltlc2/tool/coverage/";
  private static final String LAZY_FUNCTION = VALUE + "FcnLambdaValue";

  private static final List<Patch> PATCHES =
      List.of(
          result("tla2sany/semantic/OpDefNode.getWeight", "EvaluationRepairs.weight", 0),
          result("tlc2/util/FP64.Extend(JLjava/lang/String;)", "StringRepairs.fingerprint", 1),
          result(VALUE + "ModelValue.make", "WorkerRepairs.storable"),
          result(VALUE + "FcnRcdValue.deepCopy", "FunctionRepairs.withOwnDomain"),
          result(VALUE + "SetOfTuplesValue.isFinite", "SetRepairs.isFinite", 0),
          result(VALUE + "SetOfRcdsValue.isFinite", "SetRepairs.isFinite", 0),
          result(VALUE + "SetOfFcnsValue.isFinite", "SetRepairs.isFinite", 0),
          result(VALUE + "SetOfFcnsValue.equals", "SetRepairs.equalSets", 0, 1),
          result(VALUE + "FcnLambdaValue.toTuple", "FunctionRepairs.withUpdates", 0),
          call(VALUE + "FcnLambdaValue.toFcnRcd", "takeExcept(", "FunctionRepairs.updateByCopies"),
          call(VALUE + "FcnLambdaValue.toFcnRcd", "elements(", "FunctionRepairs.arguments"),
          call(VALUE + "OpLambdaValue.apply", "eval(", "EvaluationRepairs.evalLambda"),
          result(VALUE + "MethodValue.apply", "SetRepairs.listedIfLast"),
          operator(VALUE + "IntervalValue$Enumerator.nextElement", IADD, "NumberRepairs.sum"),
          result(MODULE + "TLC.TLCEval", "FunctionRepairs.asSequence"),
          result(MODULE + "Naturals.Divide", "NumberRepairs.quotient", 0, 1),
          result(MODULE + "Integers.Divide", "NumberRepairs.quotient", 0, 1),
          result(MODULE + "Sequences.isFinite", "SetRepairs.isFinite", 0),
          result(MODULE + "Sequences.Head", "StringRepairs.head", 0),
          result(MODULE + "Sequences.Append", "StringRepairs.append", 0),
          result(MODULE + "Bags.BagIn", "SetRepairs.isInDomain", 0, 1),
          operator(MODULE + "Bags.BagCardinality", IADD, "NumberRepairs.sum"),
          operator(MODULE + "Bags.BagCup", IADD, "NumberRepairs.sum"),
          operator(MODULE + "Bags.BagUnion", IADD, "NumberRepairs.sum"),
          operator(MODULE + "Bags.BagOfAll", IADD, "NumberRepairs.sum"),
          operator(LIVENESS + "LNConj.toDNF", IMUL, "LivenessRepairs.product"),
          result(LIVENESS + "TBPar.isLocallyConsistent", "LivenessRepairs.lacksFalse", 0),
          call(LIVENESS + "TableauNodePtrTable.getLoc", "grow(", "LivenessRepairs.keepSize"),
          call(LIVENESS + "Liveness.processLiveness", "simplify(", "LivenessRepairs.positive"),
          call(LIVENESS + "LiveCheck.addNextState", "checkState(", "PremiseSearch.evaluate"),
          call(LIVENESS + "LiveWorker.checkSccs", "makeNodePtrTbl(", "PremiseSearch.prepare", 0),
          call(COMPONENT, "setErrFound(", "PremiseSearch.reports", 2, 3),
          result(COMPONENT, "PremiseSearch.goesOn"),
          call(LIVENESS + "Liveness.astToLiveAppl", "hasRcd(", "LivenessRepairs.isApplied"),
          call(
              "tlc2/tool/impl/SpecProcessor.processConstantDefns",
              "initialize(",
              "ConstantRepairs.initialize"),
          call(
              "tlc2/tool/impl/SpecProcessor.processConstantDefns",
              "getLevelBound(",
              "ConstantRepairs.level"),
          call(LIVENESS + "LiveWorker.printTrace", "submit(", "WorkerRepairs.runNow"),
          call("tlc2/tool/impl/ContextEnumerator.nextElement", "cons(", "WorkerRepairs.bind"),
          call(TOOL + ".getActionsAppl", "cons(", "WorkerRepairs.bind"),
          call(TOOL + ".getNextStates0", "eval(", "EvaluationRepairs.subscript"),
          call(
              TOOL + ".getNextStatesAllAssigned", EVAL_IN_ONE_STATE, "EvaluationRepairs.subscript"),
          call(TOOL + ".enabledUnchangedImpl", "eval(", "EvaluationRepairs.unchanged"),
          call(TOOL + ".evalApplImpl", "setValue(", "EvaluationRepairs.cacheIfFixed", 5),
          call(TOOL + ".evalApplImpl", "elements()", "SetRepairs.candidates", 1),
          call(TOOL + ".evalApplImpl", "cons(", "EvaluationRepairs.bind", 4),
          call(TOOL + ".evalApplImpl", "lookup(", "ConstantRepairs.meaning"),
          call(TOOL + ".evalImpl", "lookup(", "EvaluationRepairs.oldValue", 1, 4),
          test(TOOL + ".getInitStatesAppl", LAZY_FUNCTION, "EvaluationRepairs.isItsBody"),
          test(TOOL + ".getNextStatesApplSwitch", LAZY_FUNCTION, "EvaluationRepairs.isItsAction"),
          test(TOOL + ".enabledApplImpl", LAZY_FUNCTION, "EvaluationRepairs.isItsAction"));

  private TlcPatches() {}

  /// Returns a jar with the changed classes of the bundled TLC's jar. It must precede that jar on
  /// the class path.
  public static byte[] apply(Path jar) throws IOException {
    var byOwner = new TreeMap<String, List<Patch>>();
    for (var patch : PATCHES) {
      byOwner.computeIfAbsent(patch.owner() + ".class", _ -> new ArrayList<>()).add(patch);
    }
    var bytes = new ByteArrayOutputStream();
    try (var original = new ZipFile(jar.toFile());
        var changed = new ZipOutputStream(bytes)) {
      changed.setLevel(Deflater.NO_COMPRESSION);
      for (var entry : byOwner.entrySet()) {
        try (var in = original.getInputStream(original.getEntry(entry.getKey()))) {
          changed.putNextEntry(new ZipEntry(entry.getKey()));
          changed.write(ClassPatcher.patch(in.readAllBytes(), entry.getValue()));
        }
      }
    }
    return bytes.toByteArray();
  }
}
