package tern.ceph.verify.killpoints;

import io.vavr.collection.TreeSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import tern.kernel.KillPoint;
import tern.kernel.KillPoint.Role;

/// A kill point of the exporter and a kill point of the importer, numbered as in Ceph. 0 means that
/// the rank does not crash.
public record KillPointPair(int exporter, int importer) implements Comparable<KillPointPair> {
  /// The number of kill points of an exporter.
  public static final int EXPORTER_POINTS = KillPoint.of(Role.EXPORTER).size();

  /// The number of kill points of an importer.
  public static final int IMPORTER_POINTS = KillPoint.of(Role.IMPORTER).size();

  private static final Comparator<KillPointPair> BY_NUMBERS =
      Comparator.comparingInt(KillPointPair::exporter).thenComparingInt(KillPointPair::importer);

  /// Returns every pair of kill points in which the exporter, the importer or both crash.
  public static List<KillPointPair> all() {
    var all = new ArrayList<KillPointPair>();
    for (int exporter = 0; exporter <= EXPORTER_POINTS; exporter++) {
      for (int importer = 0; importer <= IMPORTER_POINTS; importer++) {
        all.add(new KillPointPair(exporter, importer));
      }
    }
    all.removeFirst();
    return all;
  }

  /// Converts the numbers in this pair to `KillPoint`s. The number 0 contributes none.
  public TreeSet<KillPoint> points() {
    return KillPoint.at(Role.EXPORTER, exporter).addAll(KillPoint.at(Role.IMPORTER, importer));
  }

  @Override
  public int compareTo(KillPointPair other) {
    return BY_NUMBERS.compare(this, other);
  }

  /// Returns the number and name of each kill point, such as `10 ExportLogged x 8 ImportAckSent`.
  @Override
  public String toString() {
    return points().toVector().map(point -> point.number() + " " + point).mkString(" x ");
  }
}
