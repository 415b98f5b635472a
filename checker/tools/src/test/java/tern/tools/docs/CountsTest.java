package tern.tools.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static tern.tools.coverage.AllModels.HOME;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tern.ceph.findings.Finding;
import tern.ceph.findings.Findings;
import tern.ceph.findings.Likelihood;
import tern.ceph.findings.Release;
import tern.ceph.model.file.Manifest;
import tern.ceph.model.file.Manifest.Size;
import tern.engine.text.Text;
import tern.kernel.Repair;
import tern.kernel.invariant.Invariants;
import tern.kernel.invariant.Property;

/// Checks the numbers of findings, repairs, models and properties that the manual quotes.
final class CountsTest {
  private static final Manifest MANIFEST = Manifest.read(HOME.resolve("spec/models/manifest.json"));
  private static final List<Finding> FINDINGS = Findings.of(HOME.resolve("spec")).all();
  private static final Pattern GENERATED = Pattern.compile("(?s)<!-- generated: .*?<!-- end -->");
  private static final Pattern COUNT =
      Pattern.compile(".{0,40}\\b\\d+ (\\w+ )?(findings|repairs|models|properties|invariants)\\b");

  /// Returns every phrase with a count, as the manual must have it.
  private static List<String> phrases() {
    long large = models(Size.LARGE).count();
    long sideEffects = findings(it -> it.protocol() == Manifest.Protocol.SOUND);
    var needs = Findings.of(HOME.resolve("spec")).needs();
    long superseded = needs.stream().filter(it -> !it.supersededBy().isEmpty()).count();
    int properties = Invariants.mustHold().size();
    int invariants = Invariants.mustHold().count(it -> it.kind() == Property.Kind.INV);
    return List.of(
        "%d findings".formatted(FINDINGS.size()),
        "Tern found [%d bugs]".formatted(FINDINGS.size() - sideEffects),
        "%d properties that must hold, %d are invariants, and %d are rules for single steps"
            .formatted(properties, invariants, properties - invariants),
        "%d repairs, `tern findings` confirms".formatted(needs.size() - superseded),
        "Another %d are small fixes".formatted(superseded),
        "%d repairs".formatted(Repair.values().length),
        "%d invariants".formatted(invariants),
        "%d models".formatted(MANIFEST.models().size()),
        "%d small models".formatted(models(Size.DEFAULT).count()),
        Text.format(
            "%d models of up to %,d states", MANIFEST.models().size() - large, states(Size.ALL)),
        "%d models, of up to %d million states,".formatted(large, states(Size.LARGE) / 1_000_000),
        "%d findings come from large models".formatted(findings(CountsTest::isInALargeModel)),
        "%d of them on unmodified Ceph 18, and %d on Ceph 20"
            .formatted(reproduced(Release.REEF), reproduced(Release.TENTACLE)),
        "%d findings have a chosen trace".formatted(findings(it -> !it.shortest())),
        "%d need improbable timing"
            .formatted(findings(it -> it.production().likelihood() == Likelihood.IMPROBABLE)));
  }

  private static Stream<Manifest.Entry> models(Size size) {
    return MANIFEST.models().stream().filter(model -> model.size() == size);
  }

  private static long states(Size size) {
    return models(size)
        .flatMap(model -> model.protocols().values().stream())
        .mapToLong(Manifest.Expected::distinct)
        .max()
        .orElseThrow();
  }

  private static boolean isInALargeModel(Finding finding) {
    return MANIFEST.entry(finding.model()).orElseThrow().size() == Size.LARGE;
  }

  private static long reproduced(Release release) {
    return findings(finding -> finding.evidence().reproducedOn().contains(release));
  }

  private static long findings(Predicate<Finding> filter) {
    return FINDINGS.stream().filter(filter).count();
  }

  /// Returns the prose of the manual, without generated parts.
  private static List<String> written() {
    return Page.all().stream().map(page -> GENERATED.matcher(page.prose()).replaceAll("")).toList();
  }

  private static Pattern pattern(String phrase) {
    return Pattern.compile("(?<![\\d,])" + Pattern.quote(phrase));
  }

  @Test
  void theManualHasEachCurrentCount() {
    var text = String.join("\n", written());
    assertEquals(
        List.of(),
        phrases().stream().filter(phrase -> !pattern(phrase).matcher(text).find()).toList());
  }

  @Test
  void theTableOfCausesListsEachRepairOnce() {
    var page = Page.read(Path.of("spec/findings.md")).text();
    int start = page.indexOf("| cause | lesson | repairs |");
    var table = page.substring(start, page.indexOf("\n\n", start));
    assertEquals(
        Stream.of(Repair.values()).map(Repair::toString).sorted().toList(),
        Pattern.compile("`(\\w+)`")
            .matcher(table)
            .results()
            .map(it -> it.group(1))
            .sorted()
            .toList());
  }

  @Test
  void theManualHasNoOtherCount() {
    var text = String.join("\n", written());
    for (var phrase : phrases()) {
      text = pattern(phrase).matcher(text).replaceAll("");
    }
    assertEquals(List.of(), COUNT.matcher(text).results().map(count -> count.group()).toList());
  }
}
