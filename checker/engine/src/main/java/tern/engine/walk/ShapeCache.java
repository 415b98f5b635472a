package tern.engine.walk;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.engine.moves.IdTables;
import tern.engine.reflect.Shape;
import tern.engine.store.PagedArray;

/// The [Shape] of each value of a [WalkCache] that a search has asked about. Thread-safe.
final class ShapeCache {
  private final IdTables<?, ?, ?> ids;
  private final List<PagedArray<Shape>> ofNodes;
  private final PagedArray<Shape> ofMessages = new PagedArray<>();

  ShapeCache(IdTables<?, ?, ?> ids) {
    this.ids = ids;
    this.ofNodes = Stream.generate(PagedArray<Shape>::new).limit(ids.values.size()).toList();
  }

  /// Returns the shape of a node's value.
  ///
  /// @param like the shape of an earlier value of the node, which saves time and memory
  Shape node(int node, int value, @Nullable Shape like) {
    var known = ofNodes.get(node).get(value);
    return known != null
        ? known
        : ofNodes.get(node).get(value, () -> Shape.of(ids.values.get(node).value(value), like));
  }

  Shape message(int message) {
    var known = ofMessages.get(message);
    return known != null
        ? known
        : ofMessages.get(message, () -> Shape.of(ids.messages.value(message), /* like= */ null));
  }
}
