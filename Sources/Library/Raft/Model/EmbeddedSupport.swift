#if hasFeature(Embedded)
  /// Embedded Swift can store an existential only if its protocol is class-bound.
  package typealias Storable = AnyObject & Sendable

  /// Stands in for the type in Synchronization. The browser runs the module on one thread, so there is nothing to lock.
  package final class Mutex<Value>: @unchecked Sendable {
    private var value: Value

    package init(_ value: Value) { self.value = value }
  }

  extension Mutex {
    package func withLock<Result>(_ body: (inout Value) -> Result) -> Result { body(&value) }
  }
#else
  /// What a protocol must refine so that its existential can be stored on every platform.
  package typealias Storable = Sendable
#endif
