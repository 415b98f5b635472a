package tern.engine.fuzz;

import java.util.Set;

/// The counts of a [Campaign] at one moment.
///
/// @param events the number of steps that all threads have taken
/// @param corpus the number of states that were kept because they gave new coverage
/// @param actions the actions that any walk has taken
/// @param isSaturated whether the run is long, and the last 90 % of its steps have found no new
///   coverage
/// @param isRemote whether other JVMs take the steps, so that the subject sees few of them
public record CampaignStatistics(
    long events,
    WalkCount walks,
    int corpus,
    Set<String> actions,
    boolean isSaturated,
    boolean isRemote) {}
