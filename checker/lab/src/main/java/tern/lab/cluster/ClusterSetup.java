package tern.lab.cluster;

import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tern.lab.host.CephRoot;
import tern.support.UserError;

/// The Ceph that a cluster runs, with a user's changes to it.
///
/// @param mds a program that replaces the root's `ceph-mds`; null for none
/// @param settings options of `ceph.conf`, which override those of a plan
/// @param remedy whether a plan that shows its symptom goes on to try the finding's remedy
public record ClusterSetup(
    CephRoot root, @Nullable Path mds, Map<String, String> settings, boolean remedy) {
  public ClusterSetup {
    settings.forEach((option, value) -> {
      if (!option.matches("\\w+") || !value.matches("[^\\p{Cntrl}#;\\\\]+")) {
        throw new UserError(
            "--set %s: expected a name with underscores, and a value on one line without #, ; or a backslash"
                .formatted(option));
      }
    });
  }

  /// Creates the setup of an unchanged Ceph.
  public ClusterSetup(CephRoot root) {
    this(root, /* mds= */ null, Map.of(), /* remedy= */ false);
  }
}
