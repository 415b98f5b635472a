package tern.ceph.play;

import io.vavr.collection.TreeSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import tern.ceph.codec.ConstantLines;
import tern.ceph.codec.ModelCodec;
import tern.ceph.model.predicate.Situation;
import tern.ceph.model.predicate.Vocabulary;
import tern.ceph.trace.shrink.KernelViolation;
import tern.checker.value.Value;
import tern.kernel.Repair;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;

/// The conditions of a run: a model with its enabled repairs, and the rules that are switched off.
public record PlayRules(Model model, Set<Assumption> broken) {
  private static final String ALL = "all";

  /// Parses the conditions of a run. Invalid input causes an exception whose message can be shown
  /// to the user.
  ///
  /// @param config the model's constants, in the format of [ConstantLines]
  /// @param repairs space-separated names, `all`, or `all -NAME ...`; if blank, the repairs in
  ///   `config` apply
  /// @param rules the space-separated rules that are switched off
  public static PlayRules of(String config, String repairs, String rules) {
    var constants = ConstantLines.read(config);
    if (!repairs.isBlank()) {
      constants.put("Repairs", inForce(repairs));
    }
    return new PlayRules(ModelCodec.decode(constants), Assumption.named(rules));
  }

  private static Value inForce(String repairs) {
    TreeSet<String> inForce = TreeSet.empty();
    for (var word : repairs.strip().split(" +", -1)) {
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

  /// Returns all steps that are possible in `cluster`, including those that break a switched-off
  /// rule.
  public List<PlayStep> moves(Cluster cluster) {
    var moves = new ArrayList<PlayStep>();
    for (var step : cluster.steps(model)) {
      moves.add(new PlayStep(step.event(), BrokenAssumption.NONE, cluster, step.next()));
    }
    if (!broken.isEmpty() && cluster.isAlive()) {
      moves.addAll(new RuleViolations(broken).moves(model, cluster, moves));
      moves.addAll(new FaultyNetwork(broken).moves(model, cluster));
    }
    return moves;
  }

  /// Parses a state predicate in the language of `tern find`. An empty text matches any state with
  /// a violation.
  public Predicate<Cluster> situation(String text) {
    return text.isBlank()
        ? cluster -> !KernelViolation.in(model, cluster, cluster).isEmpty()
        : Situation.parse(text, Vocabulary.of(model)).in(model);
  }
}
