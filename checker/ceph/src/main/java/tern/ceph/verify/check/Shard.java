package tern.ceph.verify.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import tern.support.UserError;

/// One part of a list of cases that is split into `count` parts; `index` selects the part, counting
/// from 1. The parts are disjoint and cover the list. The split depends only on the list and on the
/// state counts in `manifest.json`.
public record Shard(int index, int count) {
  private static final Pattern FORM = Pattern.compile("(\\d{1,9})/(\\d{1,9})");

  public Shard {
    if (index < 1 || index > count) {
      throw refused(index + "/" + count);
    }
  }

  /// Parses a shard from the text `K/N`, which means part K of N parts.
  public static Shard parse(String text) {
    var numbers = FORM.matcher(text);
    if (!numbers.matches()) {
      throw refused(text);
    }
    return new Shard(Integer.parseInt(numbers.group(1)), Integer.parseInt(numbers.group(2)));
  }

  private static UserError refused(String text) {
    return new UserError(
        "--shard %s: expected K/N with K from 1 to N, such as 3/16".formatted(text));
  }

  /// Returns the cases of this shard, in their original order. Cases are assigned by descending
  /// cost, each to the shard with the least work so far.
  public List<Case> of(List<Case> cases) {
    if (count > cases.size()) {
      throw new UserError(
          "--shard %s/%s: more shards than cases; use at most %s"
              .formatted(index, count, cases.size()));
    }
    var byCost =
        IntStream.range(0, cases.size())
            .boxed()
            .sorted(Comparator.comparingLong(number -> -cases.get(number).cost()))
            .toList();
    var work = new long[count];
    var chosen = new ArrayList<Integer>();
    for (int number : byCost) {
      int least = 0;
      for (int part = 1; part < count; part++) {
        least = work[part] < work[least] ? part : least;
      }
      work[least] += cases.get(number).cost();
      if (least == index - 1) {
        chosen.add(number);
      }
    }
    return chosen.stream().sorted().map(cases::get).toList();
  }
}
