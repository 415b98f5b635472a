package tern.tla.wire;

import java.util.List;
import tern.checker.value.ByteReader;
import tern.checker.value.ByteWriter;

/// The location of a spec, as sent to the child JVM.
///
/// @param directories the directories that contain its modules
/// @param jars the jars of its library, which are also on the child's class path
/// @param module the name of the root module
/// @param config the name of the configuration file in the child's working directory, without the
///   suffix `.cfg`
public record SpecLocation(
    List<String> directories, List<String> jars, String module, String config) {
  /// The folder, in one of the `directories`, for Java overrides that TLC must not load.
  public static final String UNLOADED = "unloaded-overrides";

  /// The prefix of a generated root module's name. The rest names the module that it extends.
  public static final String GENERATED_ROOT = "TernConfigured";

  public SpecLocation {
    directories = List.copyOf(directories);
    jars = List.copyOf(jars);
  }

  /// Returns the name of the root module that the user wrote.
  public String writtenModule() {
    return module.replaceFirst("^" + GENERATED_ROOT, "");
  }

  public void write(ByteWriter out) {
    out.writeCount(directories.size());
    directories.forEach(out::writeString);
    out.writeCount(jars.size());
    jars.forEach(out::writeString);
    out.writeString(module);
    out.writeString(config);
  }

  public static SpecLocation read(ByteReader in) {
    return new SpecLocation(
        in.readList(in::readString), in.readList(in::readString), in.readString(), in.readString());
  }
}
