package org.example.grpc;

import java.util.List;
import java.util.Map;

/** The ways in which a channel repeats a call. */
enum Policy {
  /** Another attempt follows a failure, after a backoff. */
  RETRIES,
  /** Another attempt follows a failure at once, or any attempt that takes too long. */
  HEDGING,
  /** Hedging that stops while too many attempts have failed. */
  THROTTLED_HEDGING;

  private static final List<String> REPEATED_CODES = List.of("UNAVAILABLE");

  /** Returns the service config, in which every number must be a double. */
  Map<String, ?> serviceConfig() {
    var methods = List.of(this == RETRIES ? retries() : hedging());
    var throttle = Map.of("maxTokens", 4.0, "tokenRatio", 1.0);
    return this == THROTTLED_HEDGING
        ? Map.of("methodConfig", methods, "retryThrottling", throttle)
        : Map.of("methodConfig", methods);
  }

  private static Map<String, ?> retries() {
    return forEveryMethod(
        "retryPolicy",
        Map.of(
            "maxAttempts",
            4.0,
            "initialBackoff",
            "0.5s",
            "maxBackoff",
            "2s",
            "backoffMultiplier",
            2.0,
            "retryableStatusCodes",
            REPEATED_CODES));
  }

  private static Map<String, ?> hedging() {
    return forEveryMethod(
        "hedgingPolicy",
        Map.of("maxAttempts", 3.0, "hedgingDelay", "0.4s", "nonFatalStatusCodes", REPEATED_CODES));
  }

  private static Map<String, ?> forEveryMethod(String key, Map<String, ?> policy) {
    return Map.of("name", List.of(Map.of("service", Ping.SERVICE)), key, policy);
  }
}
