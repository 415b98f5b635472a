package tern.kernel.session;

import static tern.kernel.session.Sessions.fold;
import static tern.kernel.session.Sessions.tellCounted;
import static tern.kernel.session.Sessions.with;

import io.vavr.Tuple;
import io.vavr.collection.Set;
import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import tern.kernel.Assertion;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Rank;
import tern.kernel.Step;
import tern.kernel.session.Cap.Exported;
import tern.kernel.session.Cap.Imported;

/// The migration of caps with a subtree: the exporter sends them, the importer recreates them, and
/// both notify the clients.
///
/// TLA+: module `Sessions`. Ceph: the functions of `Migrator` with `caps` in their name.
public final class Caps {
  private Caps() {}

  /// Returns the caps in the given dirfrags, in the form that is sent to the importer. TLA+:
  /// `ExportedCaps`. Ceph: `Migrator::encode_export_inode_caps`.
  public static TreeMap<Dir, TreeMap<Client, Exported>> exportedCaps(Mds m, TreeSet<Dir> dirs) {
    return m.sessionMap()
        .caps()
        .filterKeys(dirs::contains)
        .mapValues(caps -> caps.mapValues(cap -> cap.exported(m.incarnation())));
  }

  /// Returns the clients that hold any of the exported caps.
  public static TreeSet<Client> clients(TreeMap<Dir, TreeMap<Client, Exported>> exports) {
    return exports.values().foldLeft(TreeSet.empty(), (all, caps) -> all.addAll(caps.keySet()));
  }

  /// Pins the files whose caps are being imported. TLA+: `PinImportingCaps`. Ceph:
  /// `Migrator::decode_import_inode_caps`.
  public static Step pin(Step t, TreeMap<Dir, ?> exports) {
    return t.foldDown(dirs(exports), (x, d) -> with(x, map -> map.pin(d)));
  }

  /// Unpins the files whose caps were being imported. TLA+: `UnpinImportingCaps`.
  public static Step unpin(Step t, TreeMap<Dir, ?> exports) {
    return t.foldDown(dirs(exports), (x, d) -> with(x, map -> map.unpin(d)));
  }

  private static TreeSet<Dir> dirs(TreeMap<Dir, ?> exports) {
    return TreeSet.ofAll(exports.keySet());
  }

  /// Returns the exported caps of those clients for which the importer has opened a session. These
  /// clients are the keys of `sessions`. TLA+: `Admitted`.
  public static TreeMap<Dir, TreeMap<Client, Exported>> admitted(
      TreeMap<Dir, TreeMap<Client, Exported>> exports, TreeMap<Client, Integer> sessions) {
    return exports.mapValues(caps -> caps.filterKeys(sessions::containsKey));
  }

  /// Creates this rank's caps for an import that has become durable: one for each exported cap,
  /// unless the client already has a cap on that file here. TLA+: `AddImportedCaps`. Ceph:
  /// `Migrator::finish_import_inode_caps`.
  public static Step addImportedCaps(Step t, TreeMap<Dir, TreeMap<Client, Exported>> exports) {
    return t.foldDown(
        dirs(exports),
        (x, d) ->
            fold(
                x,
                exports.get(d).get().keySet(),
                (y, c) ->
                    with(y, map -> map.capsOn(d).containsKey(c) ? map : map.withNewCap(d, c))));
  }

  /// Returns the imported caps as reported to the exporter. TLA+: `ImportedCaps`.
  ///
  /// @param admitted the clients for which sessions were opened
  public static TreeMap<Dir, TreeMap<Client, Imported>> importedCaps(
      Mds m, TreeMap<Dir, TreeMap<Client, Exported>> exports, Set<Client> admitted) {
    return exports.map((d, caps) ->
        Tuple.of(
            d,
            caps.map((c, from) ->
                Tuple.of(
                    c,
                    admitted.contains(c)
                        ? m.sessionMap().capsOn(d).get(c).get().imported(from, m.incarnation())
                        : Imported.none(m.incarnation())))));
  }

  /// Activates the imported caps once the exporter has committed, and sends each client an import
  /// message. TLA+: `FinishImportedCaps`. Ceph: `Migrator::import_finish`,
  /// `MDCache::do_cap_import`.
  public static Step finishImportedCaps(
      Step t, Rank from, TreeMap<Dir, TreeMap<Client, Exported>> exports) {
    return t.foldDown(
        dirs(exports),
        (x, d) -> {
          var caps = exports.get(d).get();
          return fold(x, caps.keySet(), (y, c) -> finishImported(y, from, d, c, caps.get(c).get()));
        });
  }

  private static Step finishImported(Step t, Rank from, Dir d, Client c, Exported export) {
    var known = t.mds().sessionMap().capsOn(d).get(c);
    if (known.isEmpty()) {
      return t.die(Assertion.ImportFinishCap);
    }
    var cap = known.get().merged(export);
    var told = new Call.CapImport(d, cap.capId(), cap.seq(), cap.mseq(), export.peer(from));
    return tellCounted(with(t, map -> map.withCaps(d, map.capsOn(d).put(c, cap))), c, told);
  }

  /// Removes the caps that a reversed import had created. TLA+: `RemoveImportingCaps`. Ceph:
  /// `Migrator::import_reverse`.
  public static Step removeImportingCaps(Step t, TreeMap<Dir, TreeMap<Client, Exported>> exports) {
    return t.foldDown(
        dirs(exports),
        (x, d) ->
            with(
                x,
                map ->
                    map.withCaps(
                        d,
                        map.capsOn(d)
                            .reject((c, cap) ->
                                cap.importing() && exports.get(d).get().containsKey(c)))));
  }

  /// Drops the exporter's caps in `d`, and sends each client an export message that names the
  /// importer. TLA+: `FinishExportInodeCaps`. Ceph: `Migrator::finish_export_inode_caps`.
  public static Step finishExportInodeCaps(
      Step t, Dir d, Rank to, TreeMap<Dir, TreeMap<Client, Imported>> imported) {
    var caps = t.mds().sessionMap().capsOn(d);
    if (caps.isEmpty()) {
      return t;
    }
    var given = imported.getOrElse(d, TreeMap.empty());
    var told =
        fold(t, caps.keySet(), (x, c) -> finishExported(x, d, c, caps.get(c).get(), to, given));
    return with(told, map -> map.withCaps(d, TreeMap.empty()));
  }

  private static Step finishExported(
      Step t, Dir d, Client c, Cap cap, Rank to, TreeMap<Client, Imported> given) {
    if (!given.containsKey(c)) {
      return t.die(Assertion.FinishExportInodeCapsPeer);
    }
    var imported = given.get(c).get();
    var peer = imported.peer(imported.capId() == 0 ? Rank.NONE : to);
    return Flushing.tellCapMoved(t, c, new Call.CapExport(d, cap.capId(), cap.mseq(), peer));
  }
}
