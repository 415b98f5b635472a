package tern.checker.tlc.wire;

import java.util.List;
import tern.checker.value.ByteReader;
import tern.checker.value.ByteWriter;

/// A place at which a spec uses a construct that a [KnownBug] affects.
public record KnownBugSite(KnownBug bug, String module, int line) {
  public static void write(List<KnownBugSite> sites, ByteWriter out) {
    out.writeCount(sites.size());
    for (KnownBugSite site : sites) {
      out.writeString(site.bug.name());
      out.writeString(site.module);
      out.writeCount(site.line);
    }
  }

  public static List<KnownBugSite> read(ByteReader in) {
    return in.readList(
        () -> new KnownBugSite(KnownBug.valueOf(in.readString()), in.readString(), in.readCount()));
  }
}
