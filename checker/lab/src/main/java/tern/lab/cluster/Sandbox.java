package tern.lab.cluster;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tern.lab.host.CephRoot;
import tern.lab.host.Programs;
import tern.support.UserError;

/// The namespaces and the file system in which a cluster runs. The file system is in memory, apart
/// from the programs and libraries of a [CephRoot].
public final class Sandbox {
  /// The mount point of the file system. Every Linux has this directory, and no user keeps files in
  /// it. The mount hides it only in the sandbox's own mount namespace.
  private static final Path TOP = Path.of("/sys");

  /// The directory for logs and crash reports.
  public static final Path OUT = TOP.resolve("lab/out");

  /// The directory for the configuration, the daemons' data and the admin sockets.
  static final Path RUN = TOP.resolve("lab/run");

  private static final String UTIL_LINUX = "tern ceph reproduce needs Linux with util-linux";

  private static final Map<String, String> ENVIRONMENT =
      Map.of(
          "PATH", "/usr/bin:/usr/sbin:/bin:/sbin",
          "CEPH_CONF", "/lab/run/ceph.conf",
          "PYTHONPYCACHEPREFIX", "/lab/run/python");

  final ClusterSetup setup;
  private final CephRoot root;
  private final Programs programs;
  private final String chroot;

  private Sandbox(ClusterSetup setup, Programs programs) {
    this.setup = setup;
    this.root = setup.root();
    this.programs = programs;
    this.chroot = programs.require("chroot", "install coreutils");
  }

  /// Returns the words that run a command as the first process of new namespaces. When that process
  /// ends, Linux kills all others in them. Throws a [UserError] if this machine forbids namespaces.
  public static List<String> launcher(Programs programs) {
    var words = new ArrayList<String>();
    words.addAll(List.of(programs.require("prlimit", UTIL_LINUX), "--core=0"));
    words.add(programs.require("unshare", UTIL_LINUX));
    words.addAll(
        List.of("--net", "--mount", "--ipc", "--pid", "--fork", "--kill-child", "--mount-proc"));
    var mount = programs.require("mount", UTIL_LINUX);
    var refusal = "";
    // The first trial works for root, and the second for a user who may create namespaces.
    for (var user : List.of(List.<String>of(), List.of("--map-root-user"))) {
      var launcher = concat(words, user);
      var trial = Programs.run(concat(launcher, List.of(mount, "-t", "tmpfs", "lab", "/sys")));
      if (!trial.failed()) {
        return launcher;
      }
      refusal = trial.complaint();
    }
    throw new UserError(
        ("cannot create the cluster's namespaces: allow unprivileged user namespaces (on Ubuntu,"
                + " sysctl kernel.apparmor_restrict_unprivileged_userns=0), or run as root outside an"
                + " unprivileged container, with XDG_CACHE_HOME set to your own cache (%s)")
            .formatted(refusal));
  }

  /// Builds the file system and starts the loopback interface. Refuses unless [#launcher] has
  /// started this process, because it would otherwise change the machine's mounts and network.
  public static Sandbox enter(ClusterSetup setup, Programs programs) throws IOException {
    if (ProcessHandle.current().pid() != 1 || hasAddress()) {
      throw new UserError("a cluster runs only in new namespaces: use tern ceph reproduce");
    }
    var sandbox = new Sandbox(setup, programs);
    sandbox.mountAll();
    sandbox.runTool("ip", "iproute2", "link", "set", "lo", "up");
    return sandbox;
  }

  /// Whether the network has an IPv4 address. A new network namespace has none.
  private static boolean hasAddress() throws IOException {
    return Files.readString(Path.of("/proc/net/fib_trie")).contains("LOCAL");
  }

  private void mountAll() throws IOException {
    mount("-t", "tmpfs", "lab", TOP.toString());
    for (var name : List.of("bin", "sbin", "lib", "lib64", "usr", "etc", "opt")) {
      var source = root.directory().resolve(name);
      if (Files.isSymbolicLink(source)) {
        Files.createSymbolicLink(TOP.resolve(name), Files.readSymbolicLink(source));
      } else if (Files.isDirectory(source)) {
        mount("--rbind", source.toString(), directory(name));
      }
    }
    if (Files.isDirectory(TOP.resolve("etc/ceph"), NOFOLLOW_LINKS)) {
      mount("-t", "tmpfs", "lab", directory("etc/ceph"));
    }
    var mds = setup.mds();
    if (mds != null) {
      mount("--bind", mds.toString(), TOP + root.find("ceph-mds").orElseThrow());
    }
    mount("-t", "proc", "proc", directory("proc"));
    for (var name : List.of("dev", "tmp", "lab/run/osd", "lab/out/crash")) {
      directory(name);
    }
    for (var device : List.of("dev/null", "dev/random", "dev/urandom")) {
      mount("--bind", "/" + device, Files.createFile(TOP.resolve(device)).toString());
    }
  }

  private static String directory(String name) throws IOException {
    return Files.createDirectories(TOP.resolve(name)).toString();
  }

  private void mount(String... arguments) {
    var mount = List.of(programs.require("mount", UTIL_LINUX), "--no-mtab");
    var result = Programs.run(concat(mount, List.of(arguments)));
    if (result.failed()) {
      throw new UserError(
          "cannot build the cluster's file system: try as root (%s)".formatted(result.complaint()));
    }
  }

  /// Runs a network tool from the root or, if the root lacks it, from this machine.
  ///
  /// @param debianPackage the package that contains the tool
  void runTool(String name, String debianPackage, String... arguments) {
    var tool =
        root.find(name)
            .map(path -> List.of(chroot, TOP.toString(), path))
            .orElseGet(
                () -> List.of(programs.require(name, "install the package " + debianPackage)));
    var result = Programs.run(concat(tool, List.of(arguments)));
    if (result.failed()) {
      throw new UserError(
          ("%s cannot set up the cluster's network: use a kernel with nftables and NAT, and load the"
                  + " modules nft_chain_nat and nft_nat (%s)")
              .formatted(name, result.complaint()));
    }
  }

  /// Returns a builder for a program of the root. It inherits nothing of the user's environment.
  ProcessBuilder command(List<String> words) {
    var builder = new ProcessBuilder(concat(List.of(chroot, TOP.toString()), words));
    builder.environment().clear();
    builder.environment().putAll(ENVIRONMENT);
    return builder;
  }

  private static List<String> concat(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}
