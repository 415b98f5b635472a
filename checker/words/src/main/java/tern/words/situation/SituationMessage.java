package tern.words.situation;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tern.checker.value.SetOf;
import tern.checker.value.Str;
import tern.checker.value.Value;
import tern.kernel.Dir;
import tern.kernel.Message;
import tern.kernel.session.Call;
import tern.tla.trace.Fields;
import tern.words.codec.Anatomy;
import tern.words.codec.Anatomy.Component;
import tern.words.codec.JavaType;
import tern.words.story.Node;

/// A type of message and what a predicate can say of it, which follows from the kernel's type.
///
/// @param name the type's name
/// @param fromClient whether a client sends it, else a rank
/// @param toClient whether a client gets it, else a rank
/// @param answers whether it says yes or no
/// @param subjects the fields with the directories that it is about; none if it is about none
public record SituationMessage(
    String name, boolean fromClient, boolean toClient, boolean answers, List<String> subjects) {
  private static final String SUCCESS = "success";
  private static final String PINNED = "pinned";
  private static final String DIR = "dir";

  /// Of a message about one directory, the fields with others that it is about, too. What else it
  /// names belongs to the tree: bounds, replicas, caps.
  private static final Set<String> MORE = Set.of(DIR, "want", "wants", PINNED);

  private static final Map<String, SituationMessage> ALL = all();

  private static Map<String, SituationMessage> all() {
    Map<String, SituationMessage> all = new LinkedHashMap<>();
    Stream.of(Message.class, Call.class)
        .flatMap(type -> Anatomy.alternatives(type).stream())
        .map(SituationMessage::of)
        .forEach(type -> all.put(type.name(), type));
    return all;
  }

  private static SituationMessage of(Class<?> type) {
    List<Component> fields = Anatomy.parts(type).components();
    List<String> names = fields.stream().map(Component::name).toList();
    boolean fromClient = Call.FromClient.class.isAssignableFrom(type);
    return new SituationMessage(
        type.getSimpleName(),
        fromClient,
        Call.class.isAssignableFrom(type) && !fromClient,
        names.contains(SUCCESS) || names.contains(PINNED),
        fields.stream()
            .filter(field -> isOfDirs(field.type()))
            .map(Component::name)
            .filter(field -> !names.contains(DIR) || MORE.contains(field))
            .toList());
  }

  /// Whether a field is a directory, a set of them, or a map from them.
  private static boolean isOfDirs(JavaType type) {
    return type.raw() == Dir.class
        || (!type.arguments().isEmpty() && type.arguments().getFirst().raw() == Dir.class);
  }

  /// The names of all types.
  public static List<String> names() {
    return List.copyOf(ALL.keySet());
  }

  /// The type with this name, which there is.
  static SituationMessage named(String name) {
    return Optional.ofNullable(ALL.get(name)).orElseThrow();
  }

  /// Whether it is on the connection of a client.
  boolean isOfClients() {
    return fromClient || toClient;
  }

  /// From whom to whom it goes.
  String way() {
    return "from a " + kind(fromClient) + " to a " + kind(toClient);
  }

  private static String kind(boolean client) {
    return client ? "client" : "rank";
  }

  /// The messages of this type that are on their way from one of these to one of those.
  Stream<Value> underWay(Value state, Collection<Node> from, Collection<Node> to) {
    return from.stream()
        .flatMap(sender -> to.stream().flatMap(receiver -> channel(state, sender, receiver)))
        .filter(message -> Fields.text(Fields.field(message, "type")).equals(name));
  }

  private Stream<Value> channel(Value state, Node from, Node to) {
    if (!isOfClients()) {
      Value row = Fields.at(Fields.field(state, "net"), from.value());
      return Fields.get(row, to.value()).stream().flatMap(it -> Fields.sequence(it).stream());
    }
    Value lines = Fields.at(Fields.field(state, "calls"), (fromClient ? from : to).value());
    Value line = Fields.at(lines, (fromClient ? to : from).value());
    return Fields.sequence(Fields.field(line, fromClient ? "up" : "down")).stream();
  }

  /// Whether a message that answers says yes, or no. Who is asked for pins says yes by having them.
  boolean says(Value message, boolean yes) {
    return Fields.get(message, SUCCESS)
            .map(Fields::truth)
            .orElseGet(() -> !Fields.set(Fields.field(message, PINNED)).isEmpty())
        == yes;
  }

  /// Whether a message is about a directory, maybe among others.
  boolean isAbout(Value message, String dir) {
    return subjects.stream()
        .flatMap(field -> Fields.get(message, field).stream())
        .anyMatch(value -> names(value, dir));
  }

  private static boolean names(Value value, String dir) {
    return switch (value) {
      case Str one -> one.text().equals(dir);
      case SetOf set -> set.contains(Value.of(dir));
      default -> Fields.get(value, dir).isPresent();
    };
  }
}
