package tern.examples.pool;

import java.util.HashMap;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import org.apache.commons.pool2.BasePooledObjectFactory;
import org.apache.commons.pool2.PooledObject;
import org.apache.commons.pool2.impl.DefaultPooledObject;
import org.apache.commons.pool2.impl.GenericObjectPool;
import org.apache.commons.pool2.impl.GenericObjectPoolConfig;

/// Connects the object pool of Apache Commons to `Pool.tla`.
final class PoolDriver implements AutoCloseable {
  record Settings(int Total, int maxIdle) {}

  record Seen(Set<Integer> alive, int numIdle) {}

  private final Map<Integer, Thing> things = new HashMap<>();
  private final GenericObjectPool<Thing> pool = newPool();

  void init(Settings settings) {
    pool.setMaxTotal(settings.Total());
    pool.setMaxIdle(settings.maxIdle());
  }

  int borrow() throws Exception {
    try {
      return pool.borrowObject().number();
    } catch (NoSuchElementException exhausted) {
      return 0;
    }
  }

  void giveBack(int number) {
    pool.returnObject(things.get(number));
  }

  void invalidate(int number) throws Exception {
    pool.invalidateObject(things.get(number));
  }

  Seen observe() {
    return new Seen(things.keySet(), pool.getNumIdle());
  }

  @Override
  public void close() {
    pool.close();
  }

  private record Thing(int number) {}

  private GenericObjectPool<Thing> newPool() {
    var config = new GenericObjectPoolConfig<Thing>();
    config.setJmxEnabled(false);
    config.setBlockWhenExhausted(false);
    return new GenericObjectPool<>(new Factory(), config);
  }

  /// Gives each new object the lowest free number, as the spec does.
  private final class Factory extends BasePooledObjectFactory<Thing> {
    @Override
    public Thing create() {
      int number = 1;
      while (things.containsKey(number)) {
        number++;
      }
      return things.computeIfAbsent(number, Thing::new);
    }

    @Override
    public PooledObject<Thing> wrap(Thing thing) {
      return new DefaultPooledObject<>(thing);
    }

    @Override
    public void destroyObject(PooledObject<Thing> pooled) {
      things.remove(pooled.getObject().number());
    }
  }
}
