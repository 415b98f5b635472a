package tern.cli.oracle;

/// A module `Top` that has the behaviours of a [MachineSpec]'s module `Root`. That module must
/// declare the constant `Limit`, which becomes 2, and define `Spec` and `Inv`.
public enum SpecForm {
  EXTENDED("EXTENDS Root\n", "CONSTANT Limit = 2"),
  MC_MODULE(
      """
      EXTENDS Root
      MCLimit == 2
      MCInit == Init
      MCNext == Next
      MCSpec == Spec
      """,
      "CONSTANT Limit <- MCLimit"),
  UNNAMED("VARIABLES at, box\nINSTANCE Root WITH Limit <- 2\n", ""),
  NAMED(
      "CONSTANT Limit\nVARIABLES at, box\nR == INSTANCE Root\n" + aliases("R!"),
      "CONSTANT Limit = 2"),
  RENAMED_VARIABLES(
      """
      VARIABLES place, content
      R == INSTANCE Root WITH at <- place, box <- content, Limit <- 2
      at == place
      """
          + aliases("R!"),
      ""),
  OWN_FORMULA(
      "VARIABLES at, box\nR == INSTANCE Root WITH Limit <- 2\n"
          + aliases("R!").replace("R!Spec", "R!Init /\\ [][R!Next]_<<at, box>>"),
      ""),
  NESTED_UNNAMED("VARIABLES at, box\nINSTANCE Middle WITH Size <- 2\n", ""),
  NESTED_NAMED("VARIABLES at, box\nM == INSTANCE Middle WITH Size <- 2\n" + aliases("M!R!"), "");

  /// The module between `Top` and `Root` in the nested forms.
  static final String MIDDLE =
      """
      CONSTANT Size
      VARIABLES at, box
      INSTANCE Root WITH Limit <- Size
      R == INSTANCE Root WITH Limit <- Size
      """;

  final String text;
  private final String constants;

  SpecForm(String text, String constants) {
    this.text = text;
    this.constants = constants;
  }

  private static String aliases(String instance) {
    return "Init == %sInit\nNext == %<sNext\nSpec == %<sSpec\nInv == %<sInv\n".formatted(instance);
  }

  String config(boolean usesSpecification) {
    var prefix = this == MC_MODULE ? "MC" : "";
    var behaviour = usesSpecification ? "SPECIFICATION $Spec" : "INIT $Init NEXT $Next";
    return behaviour.replace("$", prefix) + " INVARIANT Inv CHECK_DEADLOCK FALSE " + constants;
  }
}
