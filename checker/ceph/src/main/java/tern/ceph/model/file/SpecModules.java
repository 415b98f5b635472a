package tern.ceph.model.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.support.Sha256;
import tern.tla.syntax.ComparedStrings;
import tern.tla.syntax.Declaration;
import tern.tla.syntax.Declaration.Kind;
import tern.tla.syntax.ParsedSpec;
import tern.tla.wire.Condition;
import tern.tla.wire.Fault;

/// The operators that a model's `.cfg` file can name: the definitions of a root module and of all
/// modules that it extends or instantiates.
public record SpecModules(ParsedSpec parsed) {
  private static final Pattern COMMENT = Pattern.compile("(?s)\\(\\*.*?\\*\\)|\\\\\\*[^\\n]*");

  /// The name of the spec's root module, which defines or inherits every property.
  public static final String ROOT = "Liveness";

  private static final String SPEC = "Spec";
  private static final String FAIR = "FairSpec";

  /// Reads the spec in a directory. A module that is not in the directory, such as a standard
  /// module, contributes no operators.
  public static SpecModules in(Path directory) {
    return of(directory.resolve(ROOT + ".tla"), List.of());
  }

  /// Reads the module in `root`, and its imports from the same directory or from `library`.
  static SpecModules of(Path root, List<Path> library) {
    return new SpecModules(new ParsedSpec(root, library).requireValid());
  }

  /// Returns the name of the module in a file: the file's name without `.tla`.
  static String name(Path file) {
    return file.getFileName().toString().replaceFirst("\\.tla$", "");
  }

  /// Returns the operator with this name, or null if there is none.
  @Nullable Declaration operator(String name) {
    return parsed.find(name).filter(it -> it.kind() == Kind.OPERATOR).orElse(null);
  }

  /// Returns the names of all operators without parameters.
  SortedSet<String> names() {
    return parsed.visible(Kind.OPERATOR).stream()
        .filter(it -> !it.parameters())
        .map(Declaration::name)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /// Returns a hash of the definition of an operator, and of all definitions that it uses.
  String hash(String name) {
    return HexFormat.of().formatHex(Sha256.create().digest(parsed.meaning(name).getBytes(UTF_8)));
  }

  /// Returns the strings that a user's operator compares, although they are no strings of the
  /// `spec` or of a configuration, and no names of fields.
  List<Condition> unknownStrings(String operator, SpecModules spec, String config) {
    var own =
        Stream.concat(Stream.of(operator), parsed.usedBy(operator).stream().sorted())
            .flatMap(it -> parsed.declarations(it).stream())
            .filter(it -> spec.parsed.declarations(it.name()).stream().noneMatch(it::isLike))
            .toList();
    var known = COMMENT.matcher(config).replaceAll("") + String.join("", spec.parsed.texts());
    var fields = known + String.join("", parsed.texts());
    return ComparedStrings.in(parsed, own).stream()
        .filter(it -> !known.contains(it.text()) && !hasField(fields, it.text().replace("\"", "")))
        .map(it ->
            new Condition(
                Condition.Kind.KNOWN_STRING,
                new Fault.Spot(name(it.definition().file()), it.line(), it.column()),
                it.text(),
                List.of()))
        .toList();
  }

  private static boolean hasField(String text, String name) {
    return Pattern.compile("\\b" + Pattern.quote(name) + "\\s*\\|->").matcher(text).find();
  }

  /// Whether two operators are equivalent: they are the same operator, the first is an alias of the
  /// second, or both have the same definition.
  boolean same(String name, String original) {
    var operator = operator(name);
    var other = operator(original);
    return name.equals(original)
        || (operator != null
            && !operator.parameters()
            && (operator.body().equals(original)
                || (other != null && operator.body().equals(other.body()))));
  }

  /// Whether the formula `name` allows the same transitions as `Spec`. That is so if the formula is
  /// `Spec` plus any number of fairness conditions. A fairness condition is a `WF_` or `SF_`
  /// formula, or a conjunct of `FairSpec`.
  boolean sameBehaviours(String name) {
    var operator = operator(name);
    if (same(name, SPEC) || operator == null || operator.parameters()) {
      return same(name, SPEC);
    }
    var fair = operator(FAIR);
    var known = fair == null ? List.<String>of() : fair.conjuncts();
    var parts = operator.conjuncts();
    return !parts.isEmpty()
        && (same(parts.getFirst(), SPEC) || parts.getFirst().equals(FAIR))
        && parts.stream().skip(1).allMatch(known::contains);
  }
}
