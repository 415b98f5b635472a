package tern.words.format;

import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tern.kernel.Repair;
import tern.tla.config.Config;
import tern.tla.trace.Behaviour;
import tern.tla.trace.TraceHead;
import tern.words.why.Ending;

/// A behaviour with all that is to be told of it, in whichever format.
///
/// @param head what it is a behaviour of
/// @param config the model with all changes, null if it is not known
/// @param legend what one has to know first
/// @param ending how it ended
public record Account(
    TraceHead head,
    @Nullable Config config,
    Behaviour behaviour,
    List<String> legend,
    Ending ending) {
  /// The protocol that has them.
  private static final String ALL_REPAIRS = "sound";

  public Account {
    legend = List.copyOf(legend);
  }

  /// The same for whoever knows already what one has to know first.
  public Account withoutLegend() {
    return new Account(head, config, behaviour, List.of(), ending);
  }

  /// The repairs in force as far as they are known: a foreign trace may name others.
  static InForce inForce(TraceHead head) {
    boolean all = ALL_REPAIRS.equals(head.protocol());
    var named = new TreeSet<>(head.repairs());
    return InForce.of(
        Arrays.stream(Repair.values())
            .filter(repair -> all || named.contains(repair.toString()))
            .toList());
  }

  /// `cancel (seed)`
  String title() {
    String model = head.model() == null ? "an unnamed model" : head.model();
    return head.protocol() == null ? model : model + " (" + inForce(head).word() + ")";
  }
}
