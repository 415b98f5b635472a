package tern.ceph.model.predicate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tern.ceph.codec.SmallModel;
import tern.ceph.trace.shrink.KernelViolation;
import tern.checker.explore.ClusterSystem;
import tern.engine.explore.Explorer;
import tern.engine.explore.Limits;
import tern.kernel.Assertion;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.MdsMap;
import tern.kernel.Rank;
import tern.kernel.cache.DirAuth;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.exporting.Export;
import tern.kernel.importing.Import;
import tern.kernel.session.Client;

/// Compares every claim about ranks and clients with a direct test of the kernel's values, on a
/// sample of the states of small models.
final class SituationTruthTest {
  private static final int MAX_STATES = 20_000;

  static Stream<SmallModel> models() {
    return Stream.of(
        SmallModel.of("bound").with("Exports", 1),
        SmallModel.of("one").with("Exports", 1).with("Failures", 1).with("Standbys", 1),
        SmallModel.of("away").with("Stops", 1).with("Drains", 1),
        SmallModel.of("client").with("Gone", 1),
        SmallModel.of("client").with("Exports", 1).with("Failures", 1));
  }

  @ParameterizedTest
  @MethodSource("models")
  @Tag("exhaustive")
  void claimsAgreeWithTheKernel(SmallModel small) {
    Model model = small.model();
    Vocabulary vocabulary = Vocabulary.of(model);
    Map<String, Predicate<Cluster>> claims = claims(model);
    Map<String, Predicate<Cluster>> read = new LinkedHashMap<>();
    claims.keySet().forEach(text -> read.put(text, Situation.parse(text, vocabulary).in(model)));
    var graph =
        new Explorer(1)
            .explore(
                new ClusterSystem(model),
                List.of(),
                new Limits(MAX_STATES, Duration.ofMinutes(10)),
                (_, _, _, _) -> {});

    for (int i = 0; i < graph.size(); i += 1 + graph.size() / 400) {
      Cluster cluster = graph.state(i);

      claims.forEach((text, truth) ->
          assertEquals(
              truth.test(cluster), Objects.requireNonNull(read.get(text)).test(cluster), text));
    }
  }

  private static Map<String, Predicate<Cluster>> claims(Model model) {
    Map<String, Predicate<Cluster>> claims = new LinkedHashMap<>();
    List<Dir> dirs = model.shape().parent().keySet().toJavaList();
    for (Rank rank : model.shape().allRanks()) {
      Map<String, Predicate<Mds>> ofRank = ofRank();
      dirs.forEach(dir -> ofRank.putAll(ofDir(dir, model)));
      ofRank.forEach((text, truth) ->
          claims.put(
              text.replace("RANK", "r" + rank),
              cluster -> truth.test(cluster.mds().get(rank).get())));
      ofRank.forEach((text, truth) ->
          claims.put(
              text.replace("RANK", "any"),
              cluster -> cluster.mds().valuesIterator().exists(truth)));
    }
    for (Client client : model.shape().clients().keySet()) {
      claims.put(client + " is gone", c -> c.clients().get(client).get().gone());
      claims.put(client + " aborted", c -> c.clients().get(client).get().assertion() != null);
    }
    claims.put("any died", c -> !c.isAlive());
    for (Assertion assertion : Assertion.values()) {
      claims.put("any aborted on " + assertion, c -> KernelViolation.deaths(c).contains(assertion));
    }
    return claims;
  }

  private static Map<String, Predicate<Mds>> ofRank() {
    Map<String, Predicate<Mds>> claims = new LinkedHashMap<>();
    for (MdsMap.State state : MdsMap.State.values()) {
      if (state != MdsMap.State.FAILED) {
        claims.put("RANK is " + state, m -> !m.halted() && m.state() == state);
      }
    }
    claims.put("RANK is halted", Mds::halted);
    claims.put("RANK died", m -> m.assertion() != null);
    for (Assertion assertion : Assertion.values()) {
      claims.put("RANK aborted on " + assertion, m -> m.assertion() == assertion);
    }
    return claims;
  }

  private static Map<String, Predicate<Mds>> ofDir(Dir dir, Model model) {
    Map<String, Predicate<Mds>> claims = new LinkedHashMap<>();
    claims.put("RANK holds " + dir, m -> m.holds(dir));
    claims.put("RANK owns " + dir, m -> m.holds(dir) && m.dirfrag(dir).auth());
    claims.put("RANK doubts " + dir, m -> m.ambiguousImports().containsKey(dir));
    claims.put(
        dir + " is frozen at RANK",
        m -> m.holds(dir) && m.dirfrag(dir).inFreeze() && m.dirfrag(dir).frozen());
    claims.put(
        dir + " is freezing at RANK",
        m -> m.holds(dir) && m.dirfrag(dir).inFreeze() && !m.dirfrag(dir).frozen());
    claims.put(
        "RANK sees " + dir + " as inherited",
        m -> m.holds(dir) && m.dirfrag(dir).dirAuth().equals(DirAuth.INHERIT));
    claims.put(
        "RANK sees " + dir + " as (?)",
        m -> m.holds(dir) && authority(m, dir, model).equals(DirAuth.UNDEF));
    List<Rank> ranks = model.shape().allRanks().toJavaList();
    for (Rank first : ranks) {
      claims.put(
          "RANK sees %s as (%s)".formatted(dir, first),
          m -> m.holds(dir) && authority(m, dir, model).equals(DirAuth.sole(first)));
      for (Rank second : ranks) {
        claims.put(
            "RANK sees %s as (%s,%s)".formatted(dir, first, second),
            m -> m.holds(dir) && authority(m, dir, model).equals(new DirAuth(first, second)));
      }
      claims.put(
          "RANK exporting %s to r%s".formatted(dir, first),
          m -> m.exports().get(dir).exists(export -> export.peer().equals(first)));
      claims.put(
          "RANK importing %s from r%s".formatted(dir, first),
          m -> m.imports().get(dir).exists(entry -> entry.peer().equals(first)));
    }
    for (Class<?> phase : phases(Export.class)) {
      claims.put(
          "RANK exporting " + dir + " is " + phase.getSimpleName(),
          m -> m.exports().get(dir).exists(phase::isInstance));
    }
    for (Class<?> phase : phases(Import.class)) {
      claims.put(
          "RANK importing " + dir + " is " + phase.getSimpleName().toUpperCase(Locale.ROOT),
          m -> m.imports().get(dir).exists(phase::isInstance));
    }
    return claims;
  }

  /// Returns the `dir_auth` pair of a dirfrag, or that of its subtree if the pair is inherited.
  private static DirAuth authority(Mds m, Dir dir, Model model) {
    DirAuth pair = m.dirfrag(dir).dirAuth();
    return pair.equals(DirAuth.INHERIT)
        ? authority(m, model.shape().parent().get(dir).get(), model)
        : pair;
  }

  private static List<Class<?>> phases(Class<?> type) {
    List<Class<?>> phases = new ArrayList<>();
    for (Class<?> part : type.getPermittedSubclasses()) {
      phases.addAll(part.isSealed() ? phases(part) : List.of(part));
    }
    return phases;
  }
}
