package tern.checker.findings;

import static java.util.stream.Collectors.joining;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import tern.checker.model.Manifest.Protocol;
import tern.checker.model.Repairs;
import tern.kernel.Assertion;
import tern.kernel.Repair;
import tern.tla.trace.TraceHead;

/// Something that goes wrong, as somebody has written it down.
///
/// @param name of its files
/// @param consequence what happens, as a sentence
/// @param property the assertion or the invariant that tells it
/// @param repair what removes it
/// @param model where its shortest trace is
/// @param protocol `seed`; or `sound`, with all repairs but its own, where it shows only then
/// @param changes bounds that differ from the model's, as `NAME=VALUE`: nobody can explore that, so
///   the trace is one that was looked for by hand
/// @param seedLines where the seed does it
/// @param source the function that errs, and whether it still does
/// @param production how likely it is, and what an operator sees
public record Finding(
    String name,
    String consequence,
    String property,
    Repair repair,
    String model,
    Protocol protocol,
    List<String> changes,
    String seedLines,
    Source source,
    Production production) {
  public Finding {
    changes = List.copyOf(changes);
  }

  /// The situation to look for, in the words of `tern find`.
  public String situation() {
    return situation(property);
  }

  static String situation(String property) {
    return assertion(property).isPresent() ? "any aborted on " + property : property + " fails";
  }

  /// The assertion of a name; an invariant is none.
  static Optional<Assertion> assertion(String property) {
    return Arrays.stream(Assertion.values()).filter(a -> a.toString().equals(property)).findFirst();
  }

  /// What an operator sees, in a few words; of a rank that aborts, the function that it names in
  /// its log.
  public String summary() {
    return assertion(property)
        .filter(_ -> production.effect() == Effect.ABORT)
        .map(assertion -> "abort: " + assertion.ceph().replaceFirst("^.*::", ""))
        .orElse(production.effect().summary());
  }

  /// What an operator sees, in whole sentences.
  public String seen() {
    var place = assertion(property).map(it -> "The assertion is in %s.".formatted(it.ceph()));
    return Stream.of(production.effect().sentence(), place.orElse(""), production.remark())
        .filter(sentence -> !sentence.isEmpty())
        .collect(joining(" "));
  }

  /// Whether today's Ceph has it, with what its developers say.
  public String today() {
    return (source.today().sentence() + " " + source.upstream()).strip();
  }

  /// What a trace of it says of itself.
  public TraceHead head() {
    var repairs = protocol == Protocol.SEED ? List.<String>of() : allBut(repair);
    var set = new TreeMap<String, String>();
    changes.forEach(change -> TraceHead.addChange(set, change));
    return new TraceHead(model, "seed", repairs, set, property);
  }

  /// The names of all repairs but one.
  public static List<String> allBut(Repair one) {
    return Repairs.NAMES.stream().filter(name -> !name.equals(one.toString())).toList();
  }
}
