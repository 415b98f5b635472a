package tern.ceph.model.predicate;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tern.ceph.codec.ModelIdentifiers;
import tern.ceph.codec.SmallModel;
import tern.kernel.Assertion;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.MdsMap;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.cache.DirAuth;
import tern.kernel.cache.Dirfrag;
import tern.kernel.client.ClientState;
import tern.kernel.cluster.Calls;
import tern.kernel.cluster.Cluster;
import tern.kernel.exporting.Export;
import tern.kernel.importing.Import;
import tern.kernel.session.Call;
import tern.kernel.session.Cap;
import tern.kernel.session.Client;

/// Tests the language of `find` on one state: r0 exports /a to r1 and is in WARNING, r1 has
/// aborted, and a cancel is in flight.
final class SituationTest {
  private static final Cluster START = Cluster.initial(SmallModel.of("client").model());
  private static final Rank R0 = new Rank(0);
  private static final Rank R1 = new Rank(1);
  private static final Dir A = new Dir("/a");
  private static final Dir B = new Dir("/a/b");
  private static final Client C1 = new Client("c1");
  private static final Client C2 = new Client("c2");

  private static Cluster state() {
    var net =
        TreeMap.of(
            R0,
                TreeMap.of(
                    R0,
                    Vector.<Message>empty(),
                    R1,
                    Vector.<Message>of(new Message.MExportDirCancel(A, 1))),
            R1,
                TreeMap.of(
                    R0,
                    Vector.<Message>of(
                        new Message.MDiscover(Dir.ROOT, true, Dir.NONE),
                        new Message.MExportDirPrepAck(A, 1, false)),
                    R1,
                    Vector.<Message>empty()));
    var silent = new Calls.Line(Vector.empty(), Vector.empty());
    var accept = new Calls.Line(Vector.of(new Call.Accept()), Vector.empty());
    var cap = new Call.CapImport(A, 1, 1, 1, new Cap.Peer(0, 0, 0, R0, 1));
    var gone =
        new ClientState(
            TreeMap.empty(),
            TreeMap.empty(),
            TreeMap.empty(),
            TreeMap.empty(),
            TreeSet.empty(),
            true,
            /* pushes= */ TreeMap.empty(),
            /* unmounting= */ false,
            /* blacklisted= */ false);
    return new Cluster(
        TreeMap.of(R0, exporter(), R1, importer()),
        net,
        START.maps(),
        START.monitor(),
        TreeMap.of(C1, ClientState.NEW, C2, gone),
        TreeMap.of(
            C1,
            TreeMap.of(R0, accept, R1, new Calls.Line(Vector.empty(), Vector.of(cap))),
            C2,
            TreeMap.of(R0, silent, R1, silent)),
        START.budget());
  }

  private static Mds exporter() {
    var mds = START.mds().get(R0).get();
    return mds.withCache(
            TreeMap.of(
                Dir.ROOT,
                Dirfrag.auth(DirAuth.sole(R0), TreeMap.empty()),
                A,
                Dirfrag.auth(new DirAuth(R0, R1), TreeMap.empty()).withFreeze(A, true),
                B,
                Dirfrag.replica(DirAuth.INHERIT, 1).withFreeze(A, false)))
        .withExport(A, new Export.Warning(R1, 1, TreeSet.empty(), TreeSet.empty(), TreeSet.empty()))
        .withMap(mds.map().withState(R0, MdsMap.State.STOPPING));
  }

  private static Mds importer() {
    return START
        .mds()
        .get(R1)
        .get()
        .withCache(TreeMap.of(Dir.ROOT, Dirfrag.replica(DirAuth.sole(R0), 1)))
        .withImport(B, new Import.Prepped(R0, 1, TreeSet.empty(), TreeSet.empty()))
        .withAmbiguousImports(TreeMap.of(A, TreeSet.of(B)))
        .withAssertion(Assertion.Audit);
  }

  private static final Vocabulary VOCABULARY =
      new Vocabulary(
          new ModelIdentifiers(2, Set.of("c1", "c2"), Set.of("/", "/a", "/a/b")),
          Set.of("Audit", "HandleExportCancelUnknown"),
          Set.of("RestInv", "SingleWriterInv"));

  private static final String FIRST =
      "expected a rank (r0, r1, any), a client (c1, c2), a directory, message or a property; found ";

  private static final PredicateInput VIEW = new PredicateInput(state(), "SingleWriterInv"::equals);

  private static boolean holds(String text) {
    return Situation.parse(text, VOCABULARY).test().test(VIEW);
  }

  private static void assertHolds(String text) {
    assertTrue(holds(text), text);
  }

  private static void assertHoldsNot(String text) {
    assertFalse(holds(text), text);
  }

  private static void assertWrong(String text, int character, String message) {
    assertEquals(
        "character " + character + " of the predicate: " + message,
        assertThrows(Situation.BadSituation.class, () -> Situation.parse(text, VOCABULARY))
            .getMessage());
  }

  @Test
  void caseTellsInvariantsOfTheSameNameApart() {
    var situation =
        Situation.parse("SAFE fails and Safe holds", VOCABULARY.with(List.of("Safe", "SAFE")));
    assertTrue(situation.test().test(new PredicateInput(START, "Safe"::equals)));
  }

  @Test
  void anAliasStandsForItsProperty() {
    var names = VOCABULARY.withAliases(Map.of("Safe", "SingleWriterInv", "Step", "OwnerProp"));
    assertTrue(Situation.parse("Safe holds", names).test().test(VIEW));
    assertFalse(Situation.parse("Safe fails", names).test().test(VIEW));
    assertThrows(Situation.BadSituation.class, () -> Situation.parse("Step fails", names));
  }

  @Test
  void claimsAboutMigrationsAreEvaluated() {
    assertHolds("r0 exporting /a");
    assertHolds("r0 exporting /a to r1 is WARNING");
    assertHolds("r0 Exporting /a is warning");
    assertHoldsNot("r0 exporting /a is FREEZING");
    assertHoldsNot("r0 exporting /a to r0");
    assertHoldsNot("r1 exporting /a");
    assertHolds("any exporting /a");
    assertHolds("r1 importing /a/b from r0 is PREPPED");
    assertHolds("r1 not importing /a");
    assertHoldsNot("r1 not importing /a/b");
  }

  @Test
  void claimsAboutOwnersAndFreezesAreEvaluated() {
    assertHolds("r0 sees /a as (0,1)");
    assertHolds("r0 sees /a/b as inherited");
    assertHolds("r0 sees /a/b as ( 0 , 1 )");
    assertHolds("r1 sees / as (0)");
    assertHoldsNot("r1 sees /a as (0)");
    assertHolds("r0 holds /a");
    assertHoldsNot("r1 holds /a");
    assertHolds("r0 owns /a");
    assertHoldsNot("r1 owns /");
    assertHolds("r1 doubts /a");
    assertHoldsNot("r1 doubts /");
    assertHolds("/a is frozen at r0");
    assertHolds("/a/b is freezing at any");
    assertHoldsNot("/ is frozen at any");
  }

  @Test
  void claimsAboutRanksMessagesAndPropertiesAreEvaluated() {
    assertHolds("r0 is stopping");
    assertHolds("any is active");
    assertHolds("r1 died");
    assertHolds("r1 aborted on Audit");
    assertHolds("r1 aborted");
    assertHolds("r1 died of Audit");
    assertHoldsNot("r1 died of HandleExportCancelUnknown");
    assertHoldsNot("r0 died");
    assertHolds("message MExportDirCancel from r0 to r1");
    assertHolds("message MExportDirCancel about /a");
    assertHolds("message MDiscover about / to r0");
    assertHoldsNot("message MExportDirCancel from r1");
    assertHolds("message MExportDirPrepAck saying no from r1");
    assertHoldsNot("message MExportDirPrepAck saying yes");
    assertHoldsNot("message MExportDir");
    assertHolds("RestInv fails");
    assertHolds("SingleWriterInv holds");
  }

  @Test
  void claimsAboutClientsAndTheirMessagesAreEvaluated() {
    assertHolds("message CapImport about /a from r1 to c1");
    assertHoldsNot("message CapImport from r0");
    assertHoldsNot("message CapImport to c2");
    assertHolds("message Accept from c1 to r0");
    assertHoldsNot("message Accept to any and message FlushMsg");
    assertHolds("c2 is gone");
    assertHoldsNot("c1 is gone");
    assertWrong("c1 is stopped", 7, "expected gone; found stopped");
    assertWrong(
        "message Accept from c3", 21, "expected a rank or a client: r0, r1, any, c1, c2; found c3");
    assertWrong("message Accept from r2", 21, "no rank r2 in this model, which has only r0, r1");
  }

  @Test
  void operatorPrecedenceIsNotThenAndThenOr() {
    assertHolds("r0 died and r0 died or r1 died");
    assertHoldsNot("r0 died and (r0 died or r1 died)");
    assertHolds("not r0 died and r1 died");
    assertHoldsNot("not (not r0 died and r1 died)");
    assertHolds("not not r1 died");
  }

  @Test
  void mistakesAreReportedWithTheirPosition() {
    assertWrong(
        "",
        1,
        "expected a rank (r0, r1, any), a client (c1, c2), a directory, message or a property; found"
            + " the end");
    assertWrong(
        "r0 exporting /a is WARNNG",
        20,
        "expected a phase of an export: LOCKING, DISCOVERING, FREEZING, PREPPING, WARNING, EXPORTING,"
            + " LOGGINGFINISH, NOTIFYING, CANCELLING; found WARNNG, did you mean WARNING?");
    assertWrong(
        "r0 importing /a is WARNING",
        20,
        "expected a phase of an import: DISCOVERING, DISCOVERED, PREPPING, PREPPED, LOGGINGSTART, ACKING,"
            + " FINISHING, ANNOUNCING, ABORTING; found WARNING");
    assertWrong("r2 died", 1, "no rank r2 in this model, which has only r0, r1");
    assertWrong("r0 holds /c", 10, "no directory /c in this model, which has only /, /a, /a/b");
    assertWrong("r0 holds a", 10, "expected a directory: /, /a, /a/b; found a");
    assertWrong("r0 died of Audt", 12, "unknown assertion Audt, did you mean Audit?");
    assertWrong(
        "r0 died r1 died", 9, "expected \"and\", \"or\" or the end of the predicate; found r1");
    assertWrong("(r0 died", 9, "expected ); found the end");
    assertWrong(
        "r0 jumps",
        4,
        "expected exporting, importing, not, sees, holds, owns, doubts, works, is, aborted; found jumps");
    assertWrong(
        "SingleWriterIv fails",
        1,
        "expected a rank (r0, r1, any), a client (c1, c2), a directory, message or a property; found SingleWriterIv, did you"
            + " mean SingleWriterInv?");
    assertWrong("RestInv", 8, "expected RestInv to be followed by fails, holds; found the end");
    assertWrong(
        "r0 sees /a as 0", 15, "expected the authority: (0), (0,1), (?) or inherited; found 0");
  }

  @Test
  void aQualifierThatDoesNotApplyToAMessageIsRefused() {
    assertWrong(
        "message MExportDirCancel saying no",
        26,
        "MExportDirCancel has no yes or no answer; remove \"saying\"");
    assertWrong(
        "message SessionOpen about /a", 21, "SessionOpen names no directory; remove \"about\"");
    assertWrong("message Accept from any", 21, "Accept is only sent from a client to a rank");
    assertWrong("message Accept from c1 to c2", 27, "Accept is only sent from a client to a rank");
    assertWrong("message CapImport from c1", 24, "CapImport is only sent from a rank to a client");
    assertWrong("message MExportDir to c1", 23, "MExportDir is only sent from a rank to a rank");
    assertWrong("message MExportDir from r0 to r0", 28, "no rank sends a message to itself");
    Vocabulary lonely =
        new Vocabulary(
            new ModelIdentifiers(2, Set.of(), Set.of("/")), Set.of("Audit"), Set.of("RestInv"));
    assertEquals(
        "character 13 of the predicate: Accept needs a client, and this model has none",
        assertThrows(
                Situation.BadSituation.class, () -> Situation.parse("not message Accept", lonely))
            .getMessage());
  }

  @Test
  void theOperatorsMayBeWrittenAsInTla() {
    assertHolds("r0 died /\\ r0 died \\/ r1 died");
    assertHoldsNot("r1 died /\\ ~ r1 died");
    assertHolds("~r0 died/\\~(r0 died\\/~r1 died)");
    assertHolds("r0 exporting /a/\\r0 exporting /a\\/r0 died");
  }

  @Test
  void aNameMayContainTheSymbolOfAnOperator() {
    var names = new ModelIdentifiers(2, Set.of("~", "~c"), Set.of("/", "/a~\\/b", "/\\"));
    var vocabulary = new Vocabulary(names, Set.of("Audit"), Set.of("RestInv"));
    assertDoesNotThrow(() -> Situation.parse("~ is gone or ~C is gone", vocabulary));
    for (var dir : names.dirs()) {
      assertFalse(Situation.parse("r0 doubts " + dir, vocabulary).test().test(VIEW), dir);
    }
  }

  @Test
  void anOversizedPredicateIsRefusedWithItsPosition() {
    int many = 100_000;
    assertWrong("(".repeat(many), 1002, "nested more than 1,000 levels deep");
    assertWrong("not (".repeat(many) + "r0 died", 5006, "nested more than 1,000 levels deep");
    assertHolds("not (r0 died or r1 died and ".repeat(1_000) + "r1 died" + ")".repeat(1_000));
    assertHolds("not ".repeat(many) + "r1 died");
    assertWrong("r0 died or ".repeat(many) + "r1 died", 110_001, "more than 10,000 claims");
    assertWrong("r0 died and ".repeat(many) + "r1 died", 120_001, "more than 10,000 claims");
    assertHolds("r0 died or ".repeat(9_999) + "r1 died");
    assertHoldsNot("r1 died and ".repeat(9_999) + "r0 died");
  }

  @Test
  void aLongWordIsTruncatedInTheError() {
    String end = "x".repeat(1_000_000);
    for (String text :
        List.of(end, "r0 is " + end, "r0 died of " + end, "r0 holds /" + end, end + "Prop fails")) {
      String message =
          String.valueOf(
              assertThrows(Situation.BadSituation.class, () -> Situation.parse(text, VOCABULARY))
                  .getMessage());
      assertTrue(message.length() < 400 && message.contains("x...x"), message);
    }
  }

  /// Checks that a long run of spaces does not make parsing slow.
  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aLongRunOfSpacesIsAccepted() {
    assertHolds("r1 died" + " ".repeat(1_000_000));
  }

  @Test
  void namesMayVaryInCaseQuotesAndSpacing() {
    assertHolds("\u201CR1 died of audit\u201D");
    assertHolds("r0\u00A0EXPORTING /a\u202Fto R1");
    assertHolds("C2 Is Gone and singlewriterinv holds and Message mexportdircancel from ANY");
    assertHoldsNot("'r1'  died\tof\n\"handleExportCancelUnknown\"");
    assertWrong("\uD83D\uDE00 r0 died", 1, FIRST + "\uD83D\uDE00");
    assertWrong(
        "r0 died \uD83D\uDE00 r0",
        9,
        "expected \"and\", \"or\" or the end of the predicate; found \uD83D\uDE00");
    assertWrong("r1 died and \uD83D\uDE00\uD83D\uDE00 x", 13, FIRST + "\uD83D\uDE00\uD83D\uDE00");
    assertWrong("\uFEFF(\uD83D\uDE00) x", 3, FIRST + "\uD83D\uDE00");
  }
}
