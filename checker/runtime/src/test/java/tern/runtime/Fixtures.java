package tern.runtime;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import tern.kernel.Dir;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Model;
import tern.kernel.cluster.Shape;
import tern.kernel.session.Client;

/// A small cluster for tests.
public final class Fixtures {
  public static final Dir A = new Dir("/a");
  public static final Dir INNER = new Dir("/a/n");
  public static final Dir B = new Dir("/b");
  public static final Rank R0 = new Rank(0);
  public static final Rank R1 = new Rank(1);
  public static final Client C = new Client("c");
  public static final Model MODEL =
      Model.of(
          Shape.plain(
                  3,
                  TreeMap.of(Dir.ROOT, Dir.NONE, A, Dir.ROOT, INNER, A, B, Dir.ROOT),
                  TreeMap.of(Dir.ROOT, R0),
                  TreeMap.empty(),
                  TreeSet.empty())
              .withClients(
                  TreeMap.of(
                      C, new Shape.Holding(TreeSet.of(B), TreeSet.empty(), TreeMap.empty()))),
          Budget.NONE,
          TreeSet.of(Repair.values()));

  private Fixtures() {}
}
