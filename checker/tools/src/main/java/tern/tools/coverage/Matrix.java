package tern.tools.coverage;

import static tern.ceph.model.file.Manifest.Protocol.SEED;
import static tern.ceph.model.file.Manifest.Protocol.SOUND;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import tern.ceph.model.phases.CoverageCell;

/// The coverage matrix. It has a cell for each pair of a phase and a message that could arrive in
/// that phase, and gives the smallest model that reaches the cell or the reason why none does.
///
/// @param reasons the reasons for unreached cells; an entry refers to one by its position, counted
///   from 1
/// @param problems the disagreements between the reasons and the measured coverage; normally empty
public record Matrix(
    SortedMap<CoverageCell, Entry> cells, List<Unreached.Reason> reasons, List<String> problems) {
  public Matrix {
    cells = Collections.unmodifiableSortedMap(new TreeMap<>(cells));
    reasons = List.copyOf(reasons);
    problems = List.copyOf(problems);
  }

  /// The coverage status of one cell of the matrix, that is, of one pair of phase and message.
  public sealed interface Entry {
    /// The entry for a pair of phase and message that occurs in at least one model. In such a
    /// model, the message arrives while its receiver is in that phase.
    ///
    /// @param seed the smallest such model under the unrepaired protocol, if there is one
    /// @param sound the smallest such model under the repaired protocol, if there is one
    record Reached(Optional<String> seed, Optional<String> sound) implements Entry {
      /// Returns the name of the smallest model that reaches this cell under the unrepaired
      /// protocol (`seed`). If none does, returns the smallest that reaches it under the repaired
      /// protocol (`sound`).
      public String model() {
        return seed.or(() -> sound).orElseThrow();
      }
    }

    /// The entry for a pair of phase and message that occurs in no model, for a reason given in
    /// `unreached.json`.
    ///
    /// @param number the position of that reason in the matrix's `reasons`, counted from 1
    record Explained(int number) implements Entry {}

    /// A pair of phase and message that no model reaches, and whose absence is not explained.
    record Empty() implements Entry {}
  }

  /// Builds the matrix from the measured coverage and the reasons for unreached cells.
  public static Matrix of(Coverage coverage, Unreached unreached) {
    var cells = new TreeMap<CoverageCell, Entry>();
    var problems = new ArrayList<String>();
    for (var cell : CoverageCell.all()) {
      var seed = coverage.smallest(SEED, cell);
      var sound = coverage.smallest(SOUND, cell);
      var numbers = numbers(unreached, cell);
      if (seed.isPresent() || sound.isPresent()) {
        var reached = new Entry.Reached(seed, sound);
        cells.put(cell, reached);
        boolean forbidden = sound.isEmpty() && unreached.forbids(cell);
        numbers.stream()
            .filter(_ -> !forbidden)
            .forEach(number ->
                problems.add(
                    "%s is listed in unreached.json (reason %s), but model %s reaches it"
                        .formatted(cell, number, reached.model())));
      } else if (numbers.isEmpty()) {
        cells.put(cell, new Entry.Empty());
        problems.add(cell + " is reached by no model, and has no reason in unreached.json");
      } else {
        int number = numbers.getFirst();
        cells.put(cell, new Entry.Explained(number));
        if (unreached.forbids(cell)) {
          problems.add(
              cell + " is listed as forbidden by a repair, but no model reaches it under seed");
        }
        if (numbers.size() > 1) {
          problems.add(
              "%s is listed more than once in unreached.json (reasons %s)"
                  .formatted(cell, numbers));
        }
      }
    }
    return new Matrix(cells, unreached.reasons(), problems);
  }

  /// Whether `unreached.json` lists `cell` as forbidden, which means that a repair should prevent
  /// the cell's message from arriving in the cell's phase.
  public boolean forbids(CoverageCell cell) {
    return new Unreached(reasons).forbids(cell);
  }

  private static List<Integer> numbers(Unreached unreached, CoverageCell cell) {
    var numbers = new ArrayList<Integer>();
    for (int i = 0; i < unreached.reasons().size(); i++) {
      if (unreached.reasons().get(i).cells().contains(cell)) {
        numbers.add(i + 1);
      }
    }
    return numbers;
  }
}
