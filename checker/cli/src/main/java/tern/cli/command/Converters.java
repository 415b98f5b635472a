package tern.cli.command;

import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Function;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;
import tern.ceph.model.file.Manifest.Protocol;
import tern.ceph.model.file.Repairs;
import tern.engine.text.Text;
import tern.kernel.Repair;
import tern.support.Suggestions;
import tern.support.UserError;

/// Parsers for option values, with error messages that do not mention Java types.
public final class Converters {
  private static final Pattern TIME = Pattern.compile("\\d{1,6}[smh]");
  private static final Pattern SIZE = Pattern.compile("(\\d{1,6})([mgMG])");

  private Converters() {}

  /// A parser for memory sizes in the JVM's notation, such as `512m` or `8g`. The result is in
  /// bytes.
  public static final class Size implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
      var size = SIZE.matcher(text);
      if (!size.matches()) {
        throw new TypeConversionException(
            "'" + text + "' is not a size; use a value such as 512m or 8g");
      }
      return Long.parseLong(size.group(1)) << (size.group(2).equalsIgnoreCase("m") ? 20 : 30);
    }
  }

  /// Registers the converters for all option types. [Size] is not registered, because an option
  /// must select it explicitly.
  public static void register(CommandLine tern) {
    ITypeConverter<Integer> number =
        explained(Integer::valueOf, Text.format("whole number up to %,d", Integer.MAX_VALUE));
    tern.registerConverter(Duration.class, Converters::duration)
        .registerConverter(Protocol.class, Converters::protocol)
        .registerConverter(Repair.class, Converters::repair)
        .registerConverter(Path.class, Converters::path)
        .registerConverter(int.class, number)
        .registerConverter(Integer.class, number)
        .registerConverter(Long.class, explained(Long::valueOf, "whole number of up to 18 digits"));
  }

  private static <T> ITypeConverter<T> explained(Function<String, T> parser, String expected) {
    return text -> {
      try {
        return parser.apply(text);
      } catch (NumberFormatException _) {
        throw new TypeConversionException("'" + text + "' is not a " + expected);
      }
    };
  }

  private static Duration duration(String text) {
    if (!TIME.matcher(text).matches()) {
      throw new TypeConversionException(
          "'" + text + "' is not a duration; use a value such as 90s, 10m or 2h");
    }
    return Duration.parse("PT" + text);
  }

  private static Protocol protocol(String word) {
    try {
      return Protocol.of(word);
    } catch (UserError e) {
      throw new TypeConversionException(String.valueOf(e.getMessage()));
    }
  }

  private static Repair repair(String word) {
    return Repairs.find(word)
        .orElseThrow(() ->
            new TypeConversionException(
                "no repair " + word + Suggestions.hint(word, Repairs.NAMES, "tern repairs lists")));
  }

  private static Path path(String word) {
    if (word.isEmpty()) {
      throw new TypeConversionException("the file name is empty");
    }
    return Path.of(word);
  }
}
