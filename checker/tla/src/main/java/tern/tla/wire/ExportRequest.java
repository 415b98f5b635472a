package tern.tla.wire;

import java.util.List;
import tern.checker.value.ByteReader;
import tern.checker.value.ByteWriter;

/// The names whose formulas a [RequestKind#EXPORT] wants, besides those of the behaviour.
///
/// @param formulas constants, and operators that have a value in a state
/// @param probedModules the modules in which the [Condition]s of these formulas are wanted
/// @param symmetry the name of the `SYMMETRY`; empty if there is none
/// @param view the name of the `VIEW`; empty if there is none
public record ExportRequest(
    List<String> formulas,
    List<String> probedModules,
    List<String> properties,
    String symmetry,
    String view) {
  public void write(ByteWriter out) {
    for (var names : List.of(formulas, probedModules, properties)) {
      out.writeCount(names.size());
      names.forEach(out::writeString);
    }
    out.writeString(symmetry);
    out.writeString(view);
  }

  public static ExportRequest read(ByteReader in) {
    return new ExportRequest(
        in.readList(in::readString),
        in.readList(in::readString),
        in.readList(in::readString),
        in.readString(),
        in.readString());
  }
}
