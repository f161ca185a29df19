#if RealNodes
  import Raft

  /// What a node knows about where one peer is, besides its log and its configuration.
  struct AddressEvidence {
    struct Trial {
      let address: String
      let tick: Int
    }

    /// The address that the transport was last told to try.
    var trial: Trial?
    /// The run of the peer that last answered at each address.
    var respondents: [String: UInt64] = [:]
    /// The peer's latest call, until the peer is known to be at the address in the log.
    var strayCall: Handshake?

    /// Whether `caller` is the process that answers at `address`. The address that it announces proves nothing: it differs behind a proxy,
    /// and a disk image on another machine announces the same one as its original.
    func locates(_ caller: Handshake, at address: String) -> Bool {
      guard let respondent: UInt64 = respondents[address] else { return false }
      return respondent == caller.runID
    }
  }
#endif
