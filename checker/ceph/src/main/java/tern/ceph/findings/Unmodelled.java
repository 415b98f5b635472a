package tern.ceph.findings;

/// An abort that was seen on real Ceph, in code that the model lacks. It has no trace and no
/// repair.
public record Unmodelled(
    String name, String consequence, SourceLocation source, Evidence evidence, Impact production)
    implements Bug {
  public static final String LABEL = "seen on Ceph, not modelled";

  @Override
  public String summary() {
    return "abort: %s; %s".formatted(source.function().replaceFirst("^.*::", ""), LABEL);
  }

  @Override
  public String seen() {
    return "%s The assertion is in %s.".formatted(Symptom.ABORT.sentence(), source.function());
  }
}
