package tern.runtime.daemon;

import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import io.vavr.control.Option;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import tern.kernel.KillPoint;
import tern.kernel.Repair;
import tern.kernel.cache.Tree;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Model;
import tern.kernel.cluster.Shape;
import tern.kernel.session.Client;
import tern.runtime.Names;
import tern.runtime.StopException;
import tern.runtime.local.Disk;
import tern.runtime.local.FileStorage;
import tern.runtime.local.Site;
import tern.runtime.wire.Bytes;
import tern.runtime.wire.Wire;
import tern.runtime.wire.WireException;

/// The configuration of a cluster that `tern run` starts. Every process reads it from a file in the
/// run's directory.
///
/// @param led whether processes take only the steps that they are ordered to take
/// @param slowDisk the delay added to each sync, in milliseconds
/// @param port the monitor's port, with ranks and clients on the following ports; 0 for any free
///   ports
/// @param fault the contract violation to inject into each rank's host, if any
/// @param unmounts whether clients may unmount; only then does a client count the cap messages that
///   it receives from each rank
/// @param reef whether the processes behave as in Ceph Reef instead of Nautilus
public record Setup(
    Shape shape,
    TreeSet<KillPoint> kills,
    TreeSet<Repair> repairs,
    boolean led,
    int slowDisk,
    int port,
    Option<InjectedBug> fault,
    boolean unmounts,
    boolean reef) {
  /// Creates the configuration of a run of Nautilus in which no client unmounts.
  public Setup(
      Shape shape,
      TreeSet<KillPoint> kills,
      TreeSet<Repair> repairs,
      boolean led,
      int slowDisk,
      int port,
      Option<InjectedBug> fault) {
    this(
        shape,
        kills,
        repairs,
        led,
        slowDisk,
        port,
        fault,
        /* unmounts= */ false,
        /* reef= */ false);
  }

  /// The largest number of dirfrags for which a run is verified after every step. To verify a step,
  /// `tern run` replays it on the kernel, compares the result with the state that the rank logged,
  /// and checks the invariants. Larger runs are verified only occasionally.
  public static final int SMALL = 100;

  /// Returns the model that the run's processes execute. Unlike a model for checking, it does not
  /// limit how often events such as crashes may occur.
  public Model model() {
    return Model.of(
            shape,
            kills,
            Vector.of(Budget.Kind.values())
                .foldLeft(Budget.NONE, (all, kind) -> all.with(kind, Integer.MAX_VALUE))
                .with(Budget.Kind.UNMOUNTS, unmounts ? Integer.MAX_VALUE : 0),
            repairs)
        .withReef(reef);
  }

  /// Whether the run is small enough to be verified after every step: its initial tree has at most
  /// [#SMALL] dirfrags.
  public boolean isSmall() {
    return shape.parent().size() <= SMALL;
  }

  /// Returns the names of the monitor, the ranks and the clients, in this order.
  public Vector<String> names() {
    return Vector.of(Names.MONITOR)
        .appendAll(shape.allRanks().toVector().map(Names::of))
        .appendAll(shape.clients().keysIterator().map(Client::name));
  }

  /// Returns the shared directory in which the ranks store users' files.
  public static Path files(Path home) {
    return home.resolve("files");
  }

  /// Creates the directories of a run under `home`, and writes this configuration there.
  public void write(Path home) throws IOException {
    FileStorage.create(files(home), Tree.of(shape.parent()));
    Files.createDirectories(StepLog.directory(home));
    Files.write(home.resolve("setup"), Wire.write(Setup.class, this).toArray());
  }

  static Setup read(Path home) {
    try {
      return Wire.read(Setup.class, Bytes.of(Files.readAllBytes(home.resolve("setup"))));
    } catch (IOException | WireException e) {
      throw new StopException("cannot read " + home.resolve("setup"), e);
    }
  }

  Site site(Path home, String name) {
    var at =
        new InetSocketAddress(
            InetAddress.getLoopbackAddress(), port == 0 ? 0 : port + names().indexOf(name));
    return new Site(
        model(),
        home,
        at,
        Disk.slow(Duration.ofMillis(slowDisk)),
        line -> System.err.println(Daemon.WARNING + line));
  }
}
