package tern.lab.crash;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.binding.Installation;
import tern.ceph.findings.Bug;
import tern.ceph.findings.Findings;

final class DiagnosisTest {
  private static final Findings FINDINGS = Findings.of(Installation.spec());

  private static Diagnosis diagnose(String... lines) {
    return Diagnosis.of(Crash.of("a", String.join("\n", lines), 134), FINDINGS);
  }

  private static String in(String function) {
    return "x.cc: In function 'void %s(int)' thread 7f time 1".formatted(function);
  }

  private static String frame(String function) {
    return " 1: (%s(int)+0x10) [0x55]".formatted(function);
  }

  private static List<String> search(String text) {
    return Symptoms.search(FINDINGS, text).stream().map(Bug::name).toList();
  }

  @Test
  void eachRecordedCrashMatchesItsFindingAndOnlyThoseWithTheSameCrash() {
    int crashes = 0;
    for (var finding : FINDINGS.bugs()) {
      for (var run : finding.evidence().results()) {
        if (!run.crash().isEmpty()) {
          var line = run.crash().replaceFirst(": \\d+:", ": 1:");
          var crash = new Crash("", run.function(), line, run.stack(), "");
          var found = Diagnosis.of(crash, FINDINGS).findings();
          assertTrue(found.contains(finding), finding.name());
          for (var other : found) {
            assertTrue(
                other.evidence().results().stream()
                    .anyMatch(it -> it.function().equals(run.function())));
            assertTrue(found.size() == 1 || !other.production().confirmation().isEmpty());
          }
          crashes++;
        }
      }
    }
    assertTrue(crashes > 100, "crashes: " + crashes);
  }

  @Test
  @Tag("exhaustive")
  void eachRecordedAssertionKeepsItsVerdictInAMailOfAnyWidth() {
    for (var bug : FINDINGS.bugs()) {
      for (var run : bug.evidence().results()) {
        if (!run.caller().isEmpty()) {
          var frames = new ArrayList<>(List.of("ceph::__ceph_assert_fail", run.function()));
          frames.addAll(run.stack().isEmpty() ? List.of(run.caller()) : run.stack());
          var text = new ArrayList<>(List.of(in(run.function()), "./src/mds/" + run.crash()));
          text.add(" ceph version %s (0)".formatted(run.release().version()));
          frames.forEach(it -> text.add(frame(it)));
          var clean = diagnose(text.toArray(String[]::new));
          assertTrue(clean.summary().matches("match:.* " + bug.name() + "( .*)?"), clean.summary());
          // The indentation moves the end of the line through the text.
          for (int indent = 0; indent < 72; indent++) {
            var mail =
                String.join("\n", text).indent(indent).replaceAll("(?m)(.{72})(?=.)", "$1\n");
            assertEquals(clean.summary(), diagnose(mail.replaceAll("(?m)^", "> ")).summary(), mail);
          }
        }
      }
    }
  }

  @Test
  void bothAbortsOfNoOwnerAndLateNotifyAreDiagnosedAsThoseFindings() {
    assertEquals(
        "match: no-owner or early-ack or late-notify",
        diagnose(in("MDCache::open_undef_inodes_dirfrags"), "FAILED assert(in->get_parent_dir())")
            .summary());
    assertEquals(
        "match: no-owner or late-notify",
        diagnose(in("MDCache::rejoin_send_rejoins"), "FAILED assert(auth >= 0)").summary());
  }

  @Test
  void bothAbortsOfTwoOwnersAreDiagnosedAsThatFinding() {
    assertEquals(
        "match: two-owners",
        diagnose(in("SimpleLock::set_state_rejoin"), "FAILED assert(!get_parent()->is_auth())")
            .summary());
    assertEquals(
        "match: two-owners", diagnose(in("CDir::fetch"), "FAILED assert(is_auth())").summary());
  }

  @Test
  void theReleaseDecidesBetweenBugsWithOneAssertion() {
    var failed =
        in("Server::finish_force_open_sessions")
            + "\nFAILED ceph_assert(session->is_open() || session->is_stale())";
    assertEquals("match: closed-session", diagnose(failed, "ceph version 18.2.4").summary());
    assertEquals("match: half-open-session", diagnose(failed, "ceph version 20.2.0").summary());
    assertEquals("match: half-open-session or closed-session", diagnose(failed).summary());
  }

  @Test
  void aMatchNeedsBothTheFunctionAndTheCondition() {
    var failed = "MDCache.cc: 9: FAILED ceph_assert(mds->is_rejoin())";
    assertEquals(
        "match: early-rejoin", diagnose(in("MDCache::handle_cache_rejoin_weak"), failed).summary());
    assertEquals(
        "match: served-early", diagnose(in("MDCache::rejoin_gather_finish"), failed).summary());
    assertEquals("unknown", diagnose(in("MDCache::other"), failed).summary());
    assertEquals(
        "unknown", diagnose(in("MDCache::rejoin_gather_finish"), "FAILED assert(x)").summary());
    assertEquals(
        "match: rejoin-ends-twice",
        diagnose(in("MDCache::open_snaprealms"), "FAILED assert(q != reconnected_caps.end())")
            .summary());
  }

  @Test
  void halfAnAssertionGivesCandidatesUnlessTheStackHasTheFunction() {
    var failed = "MDCache.cc:9 FAILED ceph_assert(!in->is_auth())";
    assertEquals(
        "candidate: snapshot-in-resolve or overtaken-snapshot", diagnose(failed).summary());
    assertEquals(
        "unknown",
        diagnose(failed, frame("ceph::__ceph_assert_fail"), frame("MDCache::other")).summary());
    assertEquals(
        "candidate: late-answer or stale-refusal",
        diagnose(in("Migrator::handle_export_discover_ack"), "FAILED ceph_assert(dir").summary());
  }

  @Test
  void anAssertionInACommonFunctionAlsoNeedsItsCaller() {
    var failed =
        in("MDSCacheObject::get_replica_nonce") + "\nFAILED ceph_assert(get_replicas().count(mds))";
    assertEquals(
        "match: late-expire-returned",
        diagnose(failed, frame("MDCache::handle_cache_expire")).summary());
    assertEquals("unknown", diagnose(failed, frame("Locker::other")).summary());
  }

  @Test
  void anExceptionIsKnownByItsStack() {
    var thrown =
        "terminate called after throwing an instance of 'std::out_of_range'\n  what():  map::at";
    var at = frame("std::__throw_out_of_range");
    assertEquals("candidate: cap-at-dead-rank", diagnose(thrown).summary());
    assertEquals(
        "candidate: laggy-expire",
        diagnose(thrown, at, frame("MDSRank::is_stale_message")).summary());
    assertEquals(
        "unknown",
        diagnose(thrown, at, frame("MDCache::other"), frame("MDCache::dispatch")).summary());
    assertEquals(
        "unknown",
        diagnose("Caught signal (Segmentation fault)", frame("MDSRank::is_stale_message"))
            .summary());
  }

  @Test
  void killPointsAreRecognisedWithEitherKindOfAssertion() {
    var unnamed = " 2: /lib/libc.so.6(+0x26) [0x7f]";
    var abort = " 1: abort()\n" + unnamed + "\n" + unnamed;
    assertReason(
        "mds_kill_import_at was set to 9", "FAILED ceph_assert(g_conf()->mds_kill_import_at != 9)");
    assertReason(
        "mds_kill_export_at was set to 4", "Assertion `g_conf()->mds_kill_export_at != 4' failed.");
    assertReason(
        "mds_kill_import_at was set to 7 or 8", abort, frame("Migrator::import_logged_start"));
    assertReason("if the option was not set", abort, frame("Migrator::import_logged_start"));
    assertEquals("unknown", diagnose(abort, frame("Migrator::audit")).summary());
    // An exception reaches abort through more functions.
    assertEquals(
        "unknown",
        diagnose(abort, unnamed, unnamed, frame("Migrator::handle_export_dir")).summary());
  }

  private static void assertReason(String part, String... lines) {
    var diagnosis = diagnose(lines);
    assertEquals("kill point", diagnosis.summary());
    assertTrue(diagnosis.reason().contains(part), diagnosis.reason());
  }

  @Test
  void aSymptomIsFoundByASignInALineOrByWords() {
    assertEquals(
        List.of("stopped-in-recovery", "starts-in-resolve", "unsent-resolve"),
        search("UP:RESOLVE"));
    assertEquals(
        "unanswered-revoke",
        search("currently failed to authpin, subtree is being exported").getFirst());
    assertEquals(List.of(), search("1 MDSs report slow requests"));
    assertEquals(List.of(), search("mds.0.7 handle_mds_map state change up:rejoin --> up:active"));
    assertEquals(List.of("rejoin-ends-twice"), search("open_snaprealms"));
    assertEquals(
        List.of("rejoin-ends-twice"), search("MDCache.cc: 1: FAILED ceph_assert(rejoin_done)"));
    assertEquals(List.of("answered-twice"), search("MDCache.cc: 1: FAILED ceph_assert(cur)"));
    assertEquals(List.of(), search("behind on trimming"));
    assertEquals(List.of(), search(" ?"));
  }

  @Test
  void eachFindingWithoutAnAssertionHasAConfirmation() {
    for (var finding : FINDINGS.all()) {
      if (finding.evidence().results().stream().allMatch(run -> run.function().isEmpty())) {
        assertFalse(finding.production().confirmation().isEmpty(), finding.name());
      }
    }
  }
}
