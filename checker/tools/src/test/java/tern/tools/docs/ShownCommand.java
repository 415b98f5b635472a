package tern.tools.docs;

import static java.util.stream.Collectors.toUnmodifiableSet;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import tern.binding.load.Examples;
import tern.ceph.findings.Finding;
import tern.ceph.findings.Findings;
import tern.ceph.findings.Release;
import tern.ceph.model.file.Manifest;
import tern.cli.InProcess;
import tern.kernel.Assertion;
import tern.kernel.Repair;
import tern.kernel.invariant.Invariants;
import tern.kernel.invariant.Property;
import tern.lab.crash.Symptoms;
import tern.lab.plans.Plans;
import tern.tools.coverage.AllModels;

/// A `tern` command that the manual shows.
///
/// @param arguments the words after `tern`, without their quotes
record ShownCommand(List<String> arguments) {
  private static final Pattern IN_BLOCK = Pattern.compile("(?m)^(?:\\$ )?(?:checker/)?tern (.*)$");
  private static final Pattern IN_PROSE = Pattern.compile("`(?:checker/)?tern ([^`]*)`");
  private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|'([^']*)'|(\\S+)");
  private static final Pattern PLACEHOLDER =
      Pattern.compile("\\[?[A-Z]+\\d?(\\.\\w+|\\.\\.\\.)?]?");
  private static final Pattern IN_SITUATION = Pattern.compile("aborted on (\\w+)|(\\w+Inv) fails");

  private static final CommandLine TERN = InProcess.commandLine();
  private static final Path SPEC = AllModels.HOME.resolve("spec");
  private static final Set<String> PROTOCOLS =
      Set.of("seed", "sound", "reef", "nautilus", "repaired");
  private static final Set<String> MODELS =
      names(
          Manifest.read(SPEC.resolve("models/manifest.json")).models().stream()
              .map(Manifest.Entry::name));
  private static final Set<String> FINDINGS =
      names(Findings.of(SPEC).all().stream().map(Finding::name));
  private static final Set<String> REPAIRS = names(Arrays.stream(Repair.values()));
  private static final Set<String> VIOLATIONS =
      names(
          Stream.concat(
              Arrays.stream(Assertion.values()),
              Invariants.all().toJavaStream().map(Property::name)));

  private static Set<String> names(Stream<?> values) {
    return values.map(Object::toString).collect(toUnmodifiableSet());
  }

  /// Returns the commands on a page, from its code blocks and its prose.
  static List<ShownCommand> on(Page page) {
    var inBlocks =
        page.blocks().stream()
            .flatMap(block -> IN_BLOCK.matcher(block.content().replace("\\\n", " ")).results());
    return Stream.concat(inBlocks, IN_PROSE.matcher(page.prose()).results())
        .map(command -> parse(command.group(1)))
        .toList();
  }

  /// Splits the text after `tern` into words as a shell would, up to a comment or a redirection.
  static ShownCommand parse(String line) {
    return new ShownCommand(
        WORD.matcher(line)
            .results()
            .takeWhile(word -> !Set.of("#", "|", ">").contains(word.group()))
            .map(ShownCommand::firstGroup)
            .toList());
  }

  private static String firstGroup(MatchResult match) {
    return Stream.iterate(1, group -> group + 1)
        .map(match::group)
        .filter(Objects::nonNull)
        .findFirst()
        .orElseThrow();
  }

  /// Returns the words that name nothing: an unknown command, option, model, finding, protocol,
  /// repair, assertion or invariant, or a missing file of the repository. Words in capitals are
  /// placeholders.
  List<String> unknownWords() {
    var words = new ArrayDeque<>(arguments);
    var name = words.getFirst().startsWith("-") ? "" : words.removeFirst();
    var command = name.isEmpty() ? TERN : TERN.getSubcommands().get(name);
    if (command == null) {
      return PLACEHOLDER.matcher(name).matches() ? List.of() : List.of(name);
    }
    if (command.getSubcommands().containsKey(words.peekFirst())) {
      name += " " + words.getFirst();
      command = Objects.requireNonNull(command.getSubcommands().get(words.removeFirst()));
    }
    var unknown = new ArrayList<String>();
    while (!words.isEmpty()) {
      var word = words.removeFirst();
      if (!word.startsWith("-")) {
        if (!isParameter(name, word)) {
          unknown.add(word);
        }
        continue;
      }
      var option = command.getCommandSpec().findOption(word.replaceFirst("=.*", ""));
      if (option == null) {
        unknown.add(word);
      } else if (option.arity().min() > 0 && !word.contains("=") && !words.isEmpty()) {
        var value = words.removeFirst();
        if (!isValue(word, value)) {
          unknown.add(value);
        }
      }
    }
    return unknown;
  }

  private static boolean isParameter(String command, String word) {
    var withRepairs = List.of(word.split("[+-]", -1));
    if (PLACEHOLDER.matcher(word).matches()) {
      return true;
    } else if (word.contains(" ")) {
      return IN_SITUATION
          .matcher(word)
          .results()
          .map(ShownCommand::firstGroup)
          .allMatch(VIOLATIONS::contains);
    } else if (command.equals("diff") && PROTOCOLS.contains(withRepairs.getFirst())) {
      return REPAIRS.containsAll(withRepairs.subList(1, withRepairs.size()));
    }
    return switch (command) {
      case "help" -> TERN.getSubcommands().containsKey(word);
      case "assignment" ->
          Files.isDirectory(AllModels.HOME.resolve("checker/assignments/templates/" + word));
      case "findings" ->
          FINDINGS.contains(word) || !Symptoms.withSign(Findings.of(SPEC), word).isEmpty();
      case "ceph reproduce" -> Plans.of(word).isPresent();
      case "ceph crash" -> word.equals("-") || isModelOrFile(word);
      case "ceph install" -> names(Arrays.stream(Release.values())).contains(word);
      default -> isModelOrFile(word);
    };
  }

  private static boolean isValue(String option, String value) {
    return PLACEHOLDER.matcher(value).matches()
        || switch (option) {
          case "--protocol" -> PROTOCOLS.contains(value);
          case "--repair" -> REPAIRS.contains(value);
          case "--model" -> isModelOrFile(value);
          case "--lead" -> value.equals("all") || FINDINGS.contains(value);
          default -> true;
        };
  }

  /// Whether a word is a model of the manifest, an example, an existing file of the repository, or
  /// something that the reader supplies: a file, a class or `NAME=VALUE`.
  private static boolean isModelOrFile(String word) {
    if (word.startsWith("spec/") || word.startsWith("checker/")) {
      return Files.exists(AllModels.HOME.resolve(word));
    }
    return MODELS.contains(word)
        || Examples.NAMES.contains(word)
        || word.contains(".")
        || word.contains("=");
  }

  @Override
  public String toString() {
    return "tern " + String.join(" ", arguments);
  }
}
