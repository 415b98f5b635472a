package tern.tools.bench;

import java.util.List;

/// An exponential curve, `states(bound) = scale * factor^bound`, that estimates the number of
/// states from a bound. It is a least-squares fit to the logarithms of measured counts.
///
/// @param scale the number of states at bound 0
/// @param factor the factor by which the number of states grows when the bound increases by one
record Growth(double scale, double factor) {

  /// One measurement: the number of states that a model has when one of its limits, such as
  /// `MaxExports`, is set to `bound`.
  record Point(int bound, long states) {}

  /// Returns the exponential curve that best fits these measurements, of which there must be at
  /// least two.
  static Growth fit(List<Point> points) {
    double n = points.size();
    double x = points.stream().mapToDouble(Point::bound).sum() / n;
    double y = points.stream().mapToDouble(point -> Math.log((double) point.states())).sum() / n;
    double covariance = 0;
    double variance = 0;
    for (var point : points) {
      covariance += (point.bound() - x) * (Math.log((double) point.states()) - y);
      variance += (point.bound() - x) * (point.bound() - x);
    }
    double slope = covariance / variance;
    return new Growth(Math.exp(y - slope * x), Math.exp(slope));
  }

  /// Returns the estimated number of states at this bound.
  double states(int bound) {
    return scale * Math.pow(factor, bound);
  }
}
