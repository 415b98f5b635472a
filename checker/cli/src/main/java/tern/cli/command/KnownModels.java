package tern.cli.command;

import java.util.Iterator;
import java.util.List;
import tern.ceph.model.file.Manifest;

/// The names of the built-in models listed in `manifest.json`, for shell completion and as
/// defaults.
public final class KnownModels implements Iterable<String> {
  @Override
  public Iterator<String> iterator() {
    return Manifest.installed().models().stream().map(Manifest.Entry::name).iterator();
  }

  /// Returns the names of the small built-in models, which commands use if no model is named.
  public static List<String> small() {
    return Manifest.installed().models().stream()
        .filter(entry -> entry.size() == Manifest.Size.DEFAULT)
        .map(Manifest.Entry::name)
        .toList();
  }
}
