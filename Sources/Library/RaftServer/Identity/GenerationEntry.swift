#if RealNodes
  /// The log entry that gives a restored cluster its *generation*, such as `g3f0a9c1b52d7`.
  ///
  /// Each node restores a backup on its own, so two restores of one backup start out identical. The first leader therefore proposes a random
  /// number, which becomes part of the ``ClusterID``. Only the first such entry counts, and no node proposes commands until it has applied
  /// it. The entry is shorter than a ``RequestID``, so it cannot be mistaken for a command.
  enum GenerationEntry {
    static func randomData() -> [UInt8] { Array("g\(String(UInt64.random(in: 1..<1 << 48), radix: 16))".utf8) }

    static func generation(in data: [UInt8]) -> UInt64? {
      data.first == UInt8(ascii: "g") ? UInt64(String(decoding: data.dropFirst(), as: UTF8.self), radix: 16) : nil
    }
  }
#endif
