package tern.checker.tlc.wire;

import java.util.List;
import tern.checker.value.ByteReader;
import tern.checker.value.ByteWriter;

/// A place at which a spec uses a construct that a [KnownBug] affects.
public record KnownBugSite(KnownBug bug, String module, int line) {
  public static void write(List<KnownBugSite> suspects, ByteWriter out) {
    out.writeCount(suspects.size());
    for (KnownBugSite suspect : suspects) {
      out.writeString(suspect.bug.name());
      out.writeString(suspect.module);
      out.writeCount(suspect.line);
    }
  }

  public static List<KnownBugSite> read(ByteReader in) {
    return in.readList(
        () -> new KnownBugSite(KnownBug.valueOf(in.readString()), in.readString(), in.readCount()));
  }
}
