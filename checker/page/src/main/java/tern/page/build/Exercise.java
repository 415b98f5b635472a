package tern.page.build;

import java.util.Map;
import tern.cli.teach.lesson.Task;

/// An exercise in which the page's user reproduces a finding: a protocol defect that Tern has
/// found. The exercise starts near the end of the defect's counterexample, and the user must find
/// the remaining steps.
///
/// @param id the name of the repair that fixes the defect
/// @param title a short title, from `exercises.json`, which also gives the `group`
/// @param consequence a description of the failure
/// @param level the difficulty, from 1 to 3
/// @param seen the symptoms that an operator would see
/// @param evidence the evidence on real Ceph, in a few words
/// @param name the name of the finding, as the commands take it
/// @param aliases the names of findings that open this exercise, each with a notice for the user,
///   which may be empty
public record Exercise(
    String id,
    String title,
    String consequence,
    String group,
    int level,
    String seen,
    String evidence,
    String name,
    Map<String, String> aliases,
    Task task) {}
