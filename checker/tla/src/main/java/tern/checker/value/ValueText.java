package tern.checker.value;

import java.util.List;

/// Formats values as TLA+ expressions.
final class ValueText {
  private ValueText() {}

  static String of(Value value) {
    StringBuilder text = new StringBuilder();
    write(value, text);
    return text.toString();
  }

  private static void write(Value value, StringBuilder text) {
    switch (value) {
      case Bool _ -> text.append(value);
      case Int _ -> text.append(value);
      case Str string -> quote(string.text(), text);
      case SetOf set -> writeElements(set.elements(), text.append('{')).append('}');
      case Tuple tuple -> writeElements(tuple.elements(), text.append("<<")).append(">>");
      case Fn function -> writeFunction(function, text);
    }
  }

  private static StringBuilder writeElements(List<Value> elements, StringBuilder text) {
    for (int i = 0; i < elements.size(); i++) {
      write(elements.get(i), text.append(i == 0 ? "" : ", "));
    }
    return text;
  }

  private static void writeFunction(Fn function, StringBuilder text) {
    boolean record =
        function.keys().stream().allMatch(key -> key instanceof Str name && name.isFieldName());
    text.append(record ? '[' : '(');
    for (int i = 0; i < function.size(); i++) {
      if (i > 0) {
        text.append(record ? ", " : " @@ ");
      }
      if (record && function.domain().key(i) instanceof Str name) {
        text.append(name.text()).append(" |-> ");
      } else {
        write(function.domain().key(i), text);
        text.append(" :> ");
      }
      write(function.value(i), text);
    }
    text.append(record ? ']' : ')');
  }

  private static void quote(String string, StringBuilder text) {
    text.append('"');
    for (int i = 0; i < string.length(); i++) {
      char c = string.charAt(i);
      switch (c) {
        case '"' -> text.append("\\\"");
        case '\\' -> text.append("\\\\");
        case '\n' -> text.append("\\n");
        case '\t' -> text.append("\\t");
        case '\r' -> text.append("\\r");
        case '\f' -> text.append("\\f");
        default -> text.append(c);
      }
    }
    text.append('"');
  }
}
