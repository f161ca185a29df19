#if RealNodes
  /// Identifies a request, and is prepended to the request's payload. The ID consists of a counter and a random number that is chosen
  /// each time the server starts.
  struct RequestID: Hashable {
    static let byteCount: Int = 16
    static let unset = RequestID(session: 0, number: 0)

    var session: UInt64
    var number: UInt64

    var bytes: [UInt8] { withUnsafeBytes(of: (session.littleEndian, number.littleEndian)) { Array($0) } }

    init(session: UInt64, number: UInt64) { (self.session, self.number) = (session, number) }

    init?(prefixOf payload: [UInt8]) {
      if payload.count < Self.byteCount { return nil }
      session = payload.withUnsafeBytes { UInt64(littleEndian: $0.loadUnaligned(as: UInt64.self)) }
      number = payload.withUnsafeBytes { UInt64(littleEndian: $0.loadUnaligned(fromByteOffset: 8, as: UInt64.self)) }
    }
  }
#endif
