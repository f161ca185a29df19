#if RealNodes
  /// A random number that tells apart two clusters that were founded with the same members and addresses.
  ///
  /// A leader that knows none appends one, as an entry such as `o3f0a9c1b52d6`. The entry is shorter than a ``RequestID``, so it cannot be
  /// mistaken for a command.
  struct Origin: Hashable {
    private static let prefix = UInt8(ascii: "o")
    private static let numbers: Range<UInt64> = 1 << 44..<1 << 48

    let number: UInt64

    /// Whether the leader's log was already compacted. A snapshot that release 0.9 or earlier wrote has no origin, so other members
    /// may still have one that this replaces.
    var isLate: Bool { !number.isMultiple(of: 2) }

    var entryData: [UInt8] { [Self.prefix] + String(number, radix: 16).utf8 }

    init?(_ number: UInt64) {
      guard Self.numbers.contains(number) else { return nil }
      self.number = number
    }

    init?(entryData data: [UInt8]) {
      guard data.count < RequestID.byteCount, data.first == Self.prefix else { return nil }
      guard let number = UInt64(String(decoding: data.dropFirst(), as: UTF8.self), radix: 16) else { return nil }
      self.init(number)
    }

    /// Chooses a new origin.
    init(isLate: Bool) {
      let even: UInt64 = UInt64.random(in: Self.numbers) & ~1
      number = isLate ? even + 1 : even
    }

    /// Whether two nodes with these origins have logs that were founded separately.
    func conflicts(with other: Origin, haveMet: Bool) -> Bool {
      let mayBeReplacement: Bool = haveMet && (isLate || other.isLate)
      return self != other && !mayBeReplacement
    }
  }
#endif
