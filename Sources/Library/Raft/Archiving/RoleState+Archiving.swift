extension RoleState: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(role)
    switch self {
    case .preCandidate(let votes): encoder.encode(votes)
    case .candidate(let candidacy): encoder.encode(candidacy)
    case .leader(let leadership): encoder.encode(leadership.wrappedValue)
    case .follower, .leading: break
    }
  }
}

extension RoleState: StateArchivable {
  package mutating func serialize(with archive: inout some StateArchive) {
    var role = role
    archive.serialize(&role)
    switch role {
    case .follower: self = .follower
    case .preCandidate:
      var votes = votes ?? CampaignVotes()
      archive.serialize(&votes)
      self = .preCandidate(votes)
    case .candidate:
      var candidacy = if case .candidate(let candidacy) = self { candidacy } else { Candidacy() }
      archive.serialize(&candidacy)
      self = .candidate(candidacy)
    case .leader:
      var leadership = if case .leader(let leadership) = self { leadership.wrappedValue } else { Leadership(pendingConfIndex: 0, noop: 0) }
      archive.serialize(&leadership)
      self = .leader(Boxed(wrappedValue: leadership))
    }
  }
}
