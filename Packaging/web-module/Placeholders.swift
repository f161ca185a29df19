// Compiled into every module of the browser build, where deprecations are errors. Embedded Swift has no reflection, so it prints a
// placeholder for a value that is not CustomStringConvertible. This overload hides the one that would do so.
extension DefaultStringInterpolation {
  @available(*, deprecated, message: "the browser would print a placeholder; give the type a description, or format the value")
  mutating func appendInterpolation<Value>(_ value: Value) { appendLiteral("?") }
}
