package tern.tla.child.values;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.tla.child.tree.FaultException;
import tern.tla.child.tree.SpecTree;
import tern.tla.wire.Fault;
import tern.tla.wire.NameUse;
import tern.tla.wire.SpecLocation;
import tla2sany.semantic.StringNode;
import tlc2.value.impl.ModelValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.Value;
import util.UniqueString;

/// Keeps model values and strings apart, although the parent JVM has a string for both.
///
/// Different values stay different as long as each name is of one kind wherever it is a key, and of
/// one kind everywhere else. So a record field may have the name of a model value. An instance
/// records the names in some values. That of the states is static, as TLC's table of model values
/// is.
public final class ModelValues {
  /// The names in all states that have been sent.
  static final ModelValues IN_STATES = new ModelValues();

  private static final Map<String, ModelValue> DECLARED = new ConcurrentHashMap<>();
  private static final Set<String> SPEC_STRINGS = ConcurrentHashMap.newKeySet();
  private static volatile @Nullable Scan scan;

  /// The kind of each name that has been sent as a key.
  private final Map<String, Kind> keys = new ConcurrentHashMap<>();

  /// The kind of each name that has been sent in any other place.
  private final Map<String, Kind> others = new ConcurrentHashMap<>();

  /// The kind of value that a name stands for in TLC.
  enum Kind {
    STRING,
    MODEL_VALUE
  }

  /// The place at which a name occurs in a value.
  enum Place {
    /// A field of a record, or an element of the domain of a function.
    KEY,
    OTHER
  }

  /// Forgets the names of the previous job.
  public static void forget() {
    Stream.of(IN_STATES.keys, IN_STATES.others, DECLARED).forEach(Map::clear);
    SPEC_STRINGS.clear();
    scan = null;
  }

  /// Notes that a name is sent to the parent.
  ///
  /// @throws FaultException if the name has been sent for a value of the other kind
  void send(UniqueString name, Kind kind, Place place) {
    Map<String, Kind> sent = sentAt(place);
    Kind known = sent.get(name.toString());
    if (known == null) {
      known = sent.putIfAbsent(name.toString(), kind);
    }
    if (known != null && known != kind) {
      throw ambiguous(name.toString());
    }
  }

  private Map<String, Kind> sentAt(Place place) {
    return place == Place.KEY ? keys : others;
  }

  /// A search of the spec's first states, which shows the kinds of their names.
  public interface Scan {
    /// Encodes further states until a condition holds or no state is left. Returns false if the
    /// states are too many for that.
    boolean sendUntil(BooleanSupplier isDone);
  }

  /// Prepares [#receive] for the spec that TLC has loaded.
  ///
  /// @param used the definitions whose strings may occur in a state
  public static void declare(Scan states, Supplier<SpecTree> used, SpecLocation location) {
    if (ModelValue.mvs == null || ModelValue.mvs.length == 0) {
      return;
    }
    scan = states;
    Stream.of(ModelValue.mvs).forEach(model -> DECLARED.put(model.val.toString(), model));
    used.get()
        .nodes()
        .filter(StringNode.class::isInstance)
        .forEach(string -> SPEC_STRINGS.add(((StringNode) string).getRep().toString()));
    try {
      String config = Files.readString(Path.of(location.config() + ".cfg"));
      DECLARED.keySet().stream()
          .filter(name -> config.contains('"' + name + '"'))
          .forEach(SPEC_STRINGS::add);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /// Returns the model value that a string from the parent names, or else the string. If the spec
  /// has both, the one that its states have at this place is meant.
  ///
  /// @throws FaultException if the states have both, or are too many to tell
  static Value receive(StringValue string, Place place) {
    Scan states = scan;
    String name = string.val.toString();
    ModelValue model = DECLARED.get(name);
    if (states == null || model == null) {
      return string;
    }
    Map<String, Kind> sent = IN_STATES.sentAt(place);
    if (!sent.containsKey(name)
        && SPEC_STRINGS.contains(name)
        && !states.sendUntil(() -> sent.containsKey(name))) {
      throw ambiguous(name);
    }
    return sent.get(name) == Kind.STRING ? string : model;
  }

  /// Whether a name from the parent stands for a model value, by the rule of [#receive].
  public static boolean isModelValue(NameUse use) {
    var place = use.isKey() ? Place.KEY : Place.OTHER;
    return receive(new StringValue(use.name()), place) instanceof ModelValue;
  }

  private static FaultException ambiguous(String name) {
    return new FaultException(Fault.Kind.AMBIGUITY, Fault.ofAmbiguous(name).message());
  }
}
