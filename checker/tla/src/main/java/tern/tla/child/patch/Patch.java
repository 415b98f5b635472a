package tern.tla.child.patch;

import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.util.List;

/// A change that makes a method of TLC call a repair, which is a public static method.
///
/// @param target the changed method with all its overloads, as in `tlc2/module/Bags.BagIn`, or one
///   overload, as in `tlc2/util/FP64.Extend(JC)`
/// @param subject the call, operator or class that `place` refers to
/// @param repair a method of a class in this package, as in `SetRepairs.isFinite`
/// @param passed the parameters of `target` that `repair` receives after its operands. They count
///   from 0, which is `this` unless `target` is static
record Patch(String target, Place place, String subject, String repair, List<Integer> passed) {
  enum Place {
    RESULT,
    CALL,
    OPERATOR,
    TEST
  }

  /// Returns a patch whose repair receives the method's result, and corrects it.
  static Patch result(String target, String repair, Integer... passed) {
    return new Patch(target, Place.RESULT, "", repair, List.of(passed));
  }

  /// Returns a patch whose repair replaces calls, and gets their receiver and arguments.
  ///
  /// @param called the start of the called method's name and descriptor, as in `elements()`
  static Patch call(String target, String called, String repair, Integer... passed) {
    return new Patch(target, Place.CALL, called, repair, List.of(passed));
  }

  /// Returns a patch whose repair replaces a binary operator on `int`.
  static Patch operator(String target, Opcode operator, String repair) {
    return new Patch(target, Place.OPERATOR, operator.name(), repair, List.of());
  }

  /// Returns a patch whose repair replaces each `instanceof type`.
  static Patch test(String target, String type, String repair) {
    return new Patch(target, Place.TEST, type, repair, List.of());
  }

  String owner() {
    return target.substring(0, target.indexOf('.'));
  }

  boolean appliesTo(MethodModel method) {
    var wanted = target.substring(target.indexOf('.') + 1);
    var name = method.methodName().stringValue();
    return wanted.equals(name)
        || (wanted.endsWith(")")
            && name.concat(method.methodType().stringValue()).startsWith(wanted));
  }
}
