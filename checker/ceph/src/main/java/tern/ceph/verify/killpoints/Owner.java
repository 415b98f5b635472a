package tern.ceph.verify.killpoints;

/// The final owner of the exported subtree.
public enum Owner {
  EXPORTER("A"),
  IMPORTER("B"),
  OTHER("C"),
  SEVERAL("several"),
  NOBODY("nobody");

  private final String word;

  Owner(String word) {
    this.word = word;
  }

  @Override
  public String toString() {
    return word;
  }
}
