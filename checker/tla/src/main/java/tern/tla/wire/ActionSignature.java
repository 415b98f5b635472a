package tern.tla.wire;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tern.checker.value.ByteReader;
import tern.checker.value.ByteWriter;

/// The names of an action's parameters, and those that it binds with `\E`, also in its helpers.
public record ActionSignature(List<String> parameters, List<String> choices) {
  public static final ActionSignature UNKNOWN = new ActionSignature(List.of(), List.of());

  /// Returns the parameters, followed by the choices.
  public List<String> names() {
    return Stream.concat(parameters.stream(), choices.stream()).toList();
  }

  /// Returns a signature for two calls of actions that have the same name.
  public ActionSignature merge(ActionSignature other) {
    var more = new ArrayList<>(other.choices);
    choices.forEach(more::remove);
    return new ActionSignature(parameters, Stream.concat(choices.stream(), more.stream()).toList());
  }

  public static void write(Map<String, ActionSignature> signatures, ByteWriter out) {
    out.writeCount(signatures.size());
    signatures.forEach((name, signature) -> {
      out.writeString(name);
      for (List<String> names : List.of(signature.parameters, signature.choices)) {
        out.writeCount(names.size());
        names.forEach(out::writeString);
      }
    });
  }

  public static Map<String, ActionSignature> read(ByteReader in) {
    var signatures = new HashMap<String, ActionSignature>();
    for (int i = in.readCount(); i > 0; i--) {
      signatures.put(
          in.readString(),
          new ActionSignature(in.readList(in::readString), in.readList(in::readString)));
    }
    return signatures;
  }
}
