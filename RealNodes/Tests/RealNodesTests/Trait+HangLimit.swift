import Testing

extension Trait where Self == TimeLimitTrait {
  /// Ends a test that hangs. The limit includes the wait for threads that other suites hold, so it is longer than all of them take.
  static var hangLimit: TimeLimitTrait { .timeLimit(.minutes(20)) }
}
