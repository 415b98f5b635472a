package tern.checker.cli;

import java.util.Iterator;
import tern.checker.ceph.model.Manifest;

/// The names of the built-in models listed in `manifest.json`, for shell completion.
public final class KnownModels implements Iterable<String> {
  @Override
  public Iterator<String> iterator() {
    return Manifest.installed().models().stream().map(Manifest.Entry::name).iterator();
  }
}
