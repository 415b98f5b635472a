package tern.engine.walk;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import tern.checker.engine.Move;
import tern.engine.moves.TransitionCache;
import tern.engine.store.PagedArray;
import tern.engine.system.StepTexts;
import tern.engine.system.Subject;
import tern.engine.system.Subject.Choice;
import tern.engine.usercode.Watchdog;

/// Sorts a system's enabled steps by name, and the outcomes of one event by the states that they
/// lead to. Thread-safe.
///
/// Sorted outcomes are named `Elect [outcome 1]`, `Elect [outcome 2]` and so on. The names `Elect`
/// and `Elect #2` count in the order in which the system lists its steps, because stored schedules
/// use them in that sense.
final class StepOrder<E> {
  /// The action of a walk's first step, if that chooses one of several initial states.
  private static final String INIT = "Init";

  private static final Pattern SORTED_START =
      Pattern.compile(INIT + " \\[outcome ([1-9]\\d{0,8})]");

  final StepTexts<E> texts;
  private final WalkCache<?, ?, ?, E> walkCache;
  private final TransitionCache<?, ?, ?, E> cache;

  /// The text of each value that has been compared, by its index in the state vector and its id.
  private final List<PagedArray<String>> contents = new ArrayList<>();

  StepOrder(StepTexts<E> texts, WalkCache<?, ?, ?, E> walkCache) {
    this.texts = texts;
    this.walkCache = walkCache;
    this.cache = walkCache.cache;
    for (int place = 0; place < cache.tree.places; place++) {
      contents.add(new PagedArray<>());
    }
  }

  /// Returns the name of one of an event's outcomes. `index` counts from 0.
  static String outcome(String event, int index) {
    return event + " [outcome " + (index + 1) + "]";
  }

  /// Returns the name of a step that the system lists after `earlier` steps of the same name.
  static String numbered(String name, int earlier) {
    return earlier == 0 ? name : name + " #" + (earlier + 1);
  }

  /// Returns the name of the step to an initial state, given its index among the sorted ones.
  static String sortedStart(int index) {
    return outcome(INIT, index);
  }

  /// Returns the index of a [#sortedStart] among `count` initial states, or [Subject#NO_STEP].
  static int findSortedStart(String name, int count) {
    var matcher = SORTED_START.matcher(name);
    int index = matcher.matches() ? Integer.parseInt(matcher.group(1)) - 1 : count;
    return index < count ? index : Subject.NO_STEP;
  }

  /// Returns the name of the step to an initial state, given its index in the system's own list.
  static String listedStart(int index) {
    return INIT + " #" + (index + 1);
  }

  /// Describes the step with the given name and index that chooses an initial state.
  static Choice startChoice(String name, int step) {
    return new Choice(name, INIT, step, step, /* node= */ 0, Move.FREE, /* owed= */ true);
  }

  /// Returns the indices of the initial states, sorted by those states.
  int[] starts() {
    var cells = new int[cache.starts()][cache.tree.places];
    for (int start = 0; start < cells.length; start++) {
      cache.initial(start, cells[start]);
    }
    return IntStream.range(0, cells.length)
        .boxed()
        .sorted((a, b) -> compare(cells[a], cells[b]))
        .mapToInt(it -> it)
        .toArray();
  }

  /// Sorts the outcomes of each event among the steps from the index `first` on, which one call of
  /// the system has listed, and which are sorted by name.
  void sortOutcomes(List<EnabledMove> enabled, int first, int[] cells) {
    int from = first;
    for (int to = first + 1; to <= enabled.size(); to++) {
      if (to == enabled.size() || enabled.get(to).name() != enabled.get(from).name()) {
        if (to - from > 1) {
          sortEvent(enabled.subList(from, to), enabled.subList(0, first), cells);
        }
        from = to;
      }
    }
  }

  private void sortEvent(List<EnabledMove> outcomes, List<EnabledMove> earlier, int[] cells) {
    int name = outcomes.getFirst().name();
    int index = (int) earlier.stream().filter(it -> it.name() == name).count();
    var sorted = new ArrayList<Map.Entry<EnabledMove, int[]>>();
    outcomes.forEach(it -> sorted.add(Map.entry(it, it.next(cache, cells))));
    sorted.sort(
        Map.Entry.<EnabledMove, int[]>comparingByValue(this::compare)
            .thenComparing(it -> texts.contents(cache.event(it.getKey().event()))));
    for (int i = 0; i < sorted.size(); i++) {
      var step = sorted.get(i).getKey();
      outcomes.set(i, step.with(walkCache.outcome(step.move(), index + i)));
    }
  }

  private int compare(int[] a, int[] b) {
    Watchdog.noteProgress();
    int order = 0;
    for (int place = 0; place < a.length && order == 0; place++) {
      order = a[place] == b[place] ? 0 : text(place, a[place]).compareTo(text(place, b[place]));
    }
    return order;
  }

  private String text(int place, int id) {
    return contents.get(place).get(id, () -> texts.contents(cache.ids.valueAt(place, id)));
  }

  /// Returns the name that earlier releases gave each of the enabled steps.
  ///
  /// @param listed returns the position of a step in the system's own list
  static <T, E> List<String> formerNames(
      List<T> enabled, StepTexts<E> texts, ToIntFunction<T> listed, Function<T, E> event) {
    var names = new String[enabled.size()];
    var counts = new HashMap<String, Integer>();
    IntStream.range(0, names.length)
        .boxed()
        .sorted(Comparator.comparingInt(step -> listed.applyAsInt(enabled.get(step))))
        .forEachOrdered(step -> {
          var name = texts.formerName(event.apply(enabled.get(step)));
          names[step] = numbered(name, counts.merge(name, 1, Integer::sum) - 1);
        });
    return List.of(names);
  }
}
