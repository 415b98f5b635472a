package tern.checker.conform;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tern.checker.engine.Step;
import tern.harness.Assumes;
import tern.harness.Fairness;
import tern.harness.Property;
import tern.harness.Property.Kind;
import tern.harness.StateMachine;

/// A random graph with labelled steps, fairness, a bound and one property. It is both a protocol
/// and, through [#tla], an element of `Cases` in the module of [LivenessVerdictsProperties].
///
/// @param inside the states within the bound
/// @param p the states that satisfy the premise
/// @param q the states that satisfy the property's test
record RandomCase(
    List<Integer> initialStates,
    List<Edge> edges,
    List<Declared> declared,
    Set<Integer> inside,
    Kind kind,
    Set<Integer> p,
    Set<Integer> q)
    implements StateMachine<Integer, RandomCase.Label>, Assumes<Integer> {
  static final int MAX_WEAK = 6;
  static final int MAX_STRONG = 3;
  static final List<Kind> KINDS =
      List.of(
          Kind.EVENTUALLY,
          Kind.LEADS_TO,
          Kind.INEVITABLY,
          Kind.EVENTUALLY_ALWAYS,
          Kind.NO_DEADLOCK,
          Kind.ALWAYS,
          Kind.EVERY_STEP);

  private static final int STATES = 6;
  private static final List<String> ACTIONS = List.of("A", "B", "C");
  private static final List<Label> LABELS =
      ACTIONS.stream().flatMap(it -> Stream.of(new Label(it, 1), new Label(it, 2))).toList();

  record Label(String action, int parameter) {}

  record Edge(int from, Label label, int to) {}

  /// A declaration for Tern, with the labels of each of the conditions that it stands for in TLA+.
  record Declared(Fairness<?> fairness, boolean strong, Collection<Set<Label>> conditions) {}

  /// Draws a case, in which the kinds about liveness are three times as frequent as the others.
  static RandomCase draw(Random random) {
    var edges = new ArrayList<Edge>();
    for (int i = 7 + random.nextInt(12); i > 0; i--) {
      var label = LABELS.get(random.nextInt(LABELS.size()));
      edges.add(new Edge(random.nextInt(STATES), label, random.nextInt(STATES)));
    }
    int pick = random.nextInt(15);
    var kind = KINDS.get(pick < 12 ? pick / 3 : pick - 8);
    var declared = new ArrayList<Declared>();
    for (int i = kind.isLiveness() ? random.nextInt(7) : 0; i > 0; i--) {
      declared.add(declaration(random));
      if (conditions(declared, false).size() > MAX_WEAK
          || conditions(declared, true).size() > MAX_STRONG) {
        declared.removeLast();
      }
    }
    var inside = subset(random, random.nextBoolean() ? 1 : 0.7);
    inside.add(0);
    return new RandomCase(
        random.nextInt(4) == 0 ? List.of(0, 1) : List.of(0),
        edges,
        declared,
        inside,
        kind,
        subset(random, 0.4),
        subset(random, kind == Kind.ALWAYS || kind == Kind.EVENTUALLY_ALWAYS ? 0.8 : 0.35));
  }

  private static Set<Integer> subset(Random random, double share) {
    var subset = new TreeSet<Integer>();
    IntStream.range(0, STATES).filter(it -> random.nextDouble() < share).forEach(subset::add);
    return subset;
  }

  private static Declared declaration(Random random) {
    boolean strong = random.nextBoolean();
    var action = ACTIONS.get(random.nextInt(ACTIONS.size()));
    Predicate<Label> named = it -> it.action().equals(action);
    Predicate<Label> others = named.negate();
    var byName = strong ? Fairness.strong(action) : Fairness.weak(action);
    var byTest = strong ? Fairness.strong("others", others) : Fairness.weak("others", others);
    var byClass = strong ? Fairness.strong(Label.class) : Fairness.weak(Label.class);
    return switch (random.nextInt(7)) {
      case 0 -> new Declared(byName, strong, split(named, it -> 0));
      case 1, 2 -> new Declared(byName.each(), strong, split(named, it -> it));
      case 3 -> new Declared(byTest, strong, split(others, it -> 0));
      case 4 ->
          new Declared(byTest.each(Label::parameter), strong, split(others, Label::parameter));
      case 5 -> new Declared(byClass.eachAction(), strong, split(it -> true, Label::action));
      default -> new Declared(Fairness.byDefault(), false, split(it -> true, Label::action));
    };
  }

  private static Collection<Set<Label>> split(Predicate<Label> chosen, Function<Label, ?> key) {
    Map<Object, Set<Label>> groups =
        LABELS.stream().filter(chosen).collect(groupingBy(key, toSet()));
    return groups.values();
  }

  private static List<Set<Label>> conditions(List<Declared> declared, boolean strong) {
    return declared.stream()
        .filter(it -> it.strong() == strong)
        .flatMap(it -> it.conditions().stream())
        .toList();
  }

  @Override
  public Integer initial() {
    return 0;
  }

  @Override
  public List<Step<Integer, Label>> steps(Integer state) {
    return edges.stream()
        .filter(edge -> edge.from() == state)
        .map(edge -> new Step<>(edge.label(), edge.to()))
        .toList();
  }

  @Override
  public String action(Label label) {
    return label.action();
  }

  @Override
  public List<Property<Integer>> properties() {
    return List.of(
        switch (kind) {
          case EVENTUALLY -> Property.eventually("Q", q::contains);
          case LEADS_TO -> Property.leadsTo("Q", p::contains, q::contains);
          case INEVITABLY -> Property.inevitably("Q", q::contains);
          case EVENTUALLY_ALWAYS -> Property.eventuallyAlways("Q", q::contains);
          case EVERY_STEP ->
              Property.everyStep("Q", (from, to) -> !p.contains(from) || q.contains(to));
          case NO_DEADLOCK -> Property.noDeadlock(q::contains);
          default -> Property.always("Q", q::contains);
        });
  }

  @Override
  public List<Fairness<?>> fairness() {
    return declared.stream().<Fairness<?>>map(Declared::fairness).toList();
  }

  @Override
  public List<Predicate<Integer>> bounds() {
    return List.of(inside::contains);
  }

  /// Returns the fields of the case's record in TLA+.
  String tla() {
    return "init |-> %s, edges |-> %s, weak |-> %s, strong |-> %s, inside |-> %s, kind |-> \"%s\", p |-> %s, q |-> %s"
        .formatted(
            set(initialStates),
            set(
                edges.stream()
                    .map(it -> tuple(List.of(it.from(), LABELS.indexOf(it.label()), it.to())))
                    .toList()),
            slots(conditions(declared, false), MAX_WEAK),
            slots(conditions(declared, true), MAX_STRONG),
            set(inside),
            kind,
            set(p),
            set(q));
  }

  /// Returns the conditions as a tuple of sets, filled up with empty ones, which hold trivially.
  private static String slots(List<Set<Label>> conditions, int size) {
    var sets = conditions.stream().map(it -> set(it.stream().map(LABELS::indexOf).toList()));
    return tuple(Stream.concat(sets, Stream.generate(() -> "{}")).limit(size).toList());
  }

  private static String set(Collection<?> elements) {
    return elements.stream().map(String::valueOf).collect(joining(", ", "{", "}"));
  }

  static String tuple(List<?> elements) {
    return elements.stream().map(String::valueOf).collect(joining(", ", "<<", ">>"));
  }
}
