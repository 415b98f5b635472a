package tern.engine.fuzz;

import tern.engine.shrink.SchedulePrefix;

/// The statistics of one walk, which the walk returns.
///
/// @param isCutOff see [WalkCount]
/// @param scheduled the steps up to the last that the scheduler has chosen, or none
record WalkStatistics(long events, boolean isCutOff, SchedulePrefix scheduled) {}
