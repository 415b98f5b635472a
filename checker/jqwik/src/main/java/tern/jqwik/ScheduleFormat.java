package tern.jqwik;

import net.jqwik.api.SampleReportingFormat;
import tern.engine.Internal;
import tern.engine.run.ReplayedSchedule;

/// Keeps jqwik's report from repeating the diagram that an error shows. jqwik finds this class as a
/// service.
@Internal
public final class ScheduleFormat implements SampleReportingFormat {
  @Override
  public boolean appliesTo(Object value) {
    return value instanceof ReplayedSchedule;
  }

  @Override
  @SuppressWarnings("UnnecessaryStringBuilder") // jqwik would put a string in quotes
  public Object report(Object value) {
    return new StringBuilder(((ReplayedSchedule<?, ?>) value).asSample());
  }
}
