package tern.engine.fuzz;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import tern.engine.shrink.RawViolation;
import tern.engine.shrink.SchedulePrefix;
import tern.engine.system.Subject;
import tern.engine.usercode.Watchdog;

/// One worker's part in a round of a [Campaign] that is spread over several JVMs. It depends on no
/// earlier batch, so any worker can run or repeat it.
///
/// @param settings the seed and the limits of this batch, and the number of batches in the round
/// @param starts the corpus entries from which walks may start
public record RemoteBatch(CampaignSettings settings, List<Line> starts) implements Serializable {
  /// The number of occurrences of a violation that all batches of a round return together.
  private static final int MAX_OCCURRENCES = 256;

  /// The position that stands for the empty schedule; see [Line].
  private static final int START = 0;

  /// The processes that run batches.
  public interface Workers {
    /// Returns the number of batches that can run at the same time.
    int count();

    /// Returns the result of [RemoteBatch#run] for each batch, in the same order.
    List<Result> run(List<RemoteBatch> batches, long[] known);
  }

  /// A step of a schedule, as in a line of a [CorpusFile].
  ///
  /// @param before the position of the preceding step in the same list, from 1; 0 for none
  /// @param feature the coverage hash, if a corpus entry ends with this step
  public record Line(int before, String step, @Nullable Long feature) implements Serializable {}

  /// The new corpus entries, the violations and the statistics of a batch.
  public record Result(
      List<Line> novel,
      List<RawViolation> violations,
      long events,
      long walks,
      long walksCutOff,
      Set<String> actions,
      List<String> longest)
      implements Serializable {}

  /// Runs the walks.
  ///
  /// @param known the coverage hashes of the whole corpus
  public Result run(Subject subject, long[] known) {
    var isTimeUp = settings.clock();
    var watchdog = new Watchdog(settings.time());
    var fuzzer =
        new Fuzzer(subject, settings, settings.events(), new SplittableRandom(settings.seed()));
    entries(starts).forEach(fuzzer.stepper.corpus::add);
    fuzzer.stepper.corpus.exclude(known);
    while (fuzzer.events() < settings.events() && !isTimeUp.getAsBoolean()) {
      subject.tidy();
      watchdog.run(() -> fuzzer.round(Fuzzer.ROUND_STEPS, isTimeUp));
    }
    subject.requireUnchanged();
    return new Result(
        lines(fuzzer.stepper.novel),
        select(fuzzer.violations),
        fuzzer.events(),
        fuzzer.walkCount().walks(),
        fuzzer.walkCount().cutOff(),
        fuzzer.stepper.actions(),
        fuzzer.longest().schedule());
  }

  /// Keeps the first occurrence of each violation, and the last ones, which tend to be rare.
  private List<RawViolation> select(List<RawViolation> violations) {
    var left = new HashMap<String, Integer>();
    violations.forEach(violation -> left.merge(violation.name(), 1, Integer::sum));
    var seen = new HashSet<String>();
    var selected = new ArrayList<RawViolation>();
    for (var violation : violations) {
      boolean last =
          left.merge(violation.name(), -1, Integer::sum) <= MAX_OCCURRENCES / settings.threads();
      if (seen.add(violation.name()) || last) {
        selected.add(
            new RawViolation(
                violation.name(), violation.schedule(), violation.events(), /* exception= */ null));
      }
    }
    return selected;
  }

  /// Encodes corpus entries, with each shared prefix of their schedules once.
  static List<Line> lines(List<Corpus.Entry> entries) {
    var lines = new ArrayList<Line>();
    var positions = new HashMap<SchedulePrefix, Integer>();
    for (var entry : entries) {
      for (var at : entry.prefix.since(positions::containsKey)) {
        var feature = at.length == entry.prefix.length ? Long.valueOf(entry.feature) : null;
        lines.add(new Line(positions.getOrDefault(at.before, START), at.step, feature));
        positions.put(at, lines.size());
      }
    }
    return lines;
  }

  static List<Corpus.Entry> entries(List<Line> lines) {
    var entries = new ArrayList<Corpus.Entry>();
    var prefixes = new ArrayList<>(List.of(SchedulePrefix.START));
    for (var line : lines) {
      prefixes.add(new SchedulePrefix(prefixes.get(line.before), line.step.intern()));
      if (line.feature != null) {
        entries.add(Corpus.Entry.withoutSnapshot(line.feature, prefixes.getLast()));
      }
    }
    return entries;
  }
}
