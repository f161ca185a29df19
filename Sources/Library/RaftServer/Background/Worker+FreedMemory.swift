#if RealNodes
  import Dispatch

  #if canImport(Glibc)
    import Glibc

    extension Worker {
      /// Gives the memory of the values that have just been released back to the system. glibc would keep it.
      static func returnFreedMemory() {
        releasing.asyncAfter(deadline: .now() + .milliseconds(500)) {
          // Swift's Glibc module does not declare this function.
          guard let symbol: UnsafeMutableRawPointer = dlsym(nil, "malloc_trim") else { return }
          _ = unsafeBitCast(symbol, to: (@convention(c) (Int) -> Int32).self)(0)
        }
      }
    }
  #else
    extension Worker {
      /// Other C libraries return freed memory by themselves.
      static func returnFreedMemory() {}
    }
  #endif
#endif
