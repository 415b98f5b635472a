package tern.page;

import io.vavr.collection.TreeSet;
import java.util.Arrays;
import java.util.TreeMap;
import java.util.function.Predicate;
import tern.checker.value.Value;
import tern.kernel.Repair;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.tla.config.Config;
import tern.words.Situation;
import tern.words.Vocabulary;
import tern.words.causality.Breach;
import tern.words.codec.ModelCodec;

/// What a run is a run of: a model with some repairs in force, and a network.
record Setting(Model model, Promises promises) {
  private static final String ALL = "all";

  /// Reads one; an exception says what is wrong.
  ///
  /// @param name of the model, for what is said of its configuration
  /// @param config the configuration as TLC reads it
  /// @param repairs names with blanks between them, `all`, or `all -NAME ...`; none: as in the
  ///   configuration
  /// @param rules the promises that the network breaks, with blanks between them
  static Setting of(String name, String config, String repairs, String rules) {
    var constants = new TreeMap<>(Config.parse(name, config).constants());
    if (!repairs.isBlank()) {
      constants.put("Repairs", inForce(repairs));
    }
    return new Setting(ModelCodec.decode(constants), Promises.broken(rules));
  }

  private static Value inForce(String repairs) {
    TreeSet<String> inForce = TreeSet.empty();
    for (var word : repairs.strip().split("\\s+")) {
      if (word.equals(ALL)) {
        inForce = TreeSet.ofAll(Arrays.stream(Repair.values()).map(Repair::toString).toList());
      } else if (word.startsWith("-")) {
        inForce = inForce.remove(known(word.substring(1)));
      } else {
        inForce = inForce.add(known(word));
      }
    }
    return Value.set(inForce.map(Value::of).toJavaList());
  }

  private static String known(String name) {
    if (Arrays.stream(Repair.values()).noneMatch(repair -> repair.toString().equals(name))) {
      throw new IllegalArgumentException("there is no repair “" + name + "”");
    }
    return name;
  }

  /// Where a situation is the case, in the language of `tern find`; the empty one: where anything
  /// is wrong.
  Predicate<Cluster> situation(String text) {
    return text.isBlank()
        ? cluster -> !Breach.in(model, cluster, cluster).isEmpty()
        : Situation.parse(text, Vocabulary.of(model)).in(model);
  }
}
