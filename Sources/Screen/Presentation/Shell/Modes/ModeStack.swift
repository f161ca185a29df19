/// The open modes, from back to front. The foremost one that has traits fills the screen, and the others keep their state.
struct ModeStack: Sendable {
  var all: [AnyMode] = []

  /// The mode that covers the user's run. It stays in front.
  var cover: ModeCover? { all.last?.cover }

  /// Replaces any mode of the same type.
  mutating func open<Opened: ScreenMode>(_ mode: Opened) {
    close(Opened.self)
    all.insert(AnyMode(mode), at: cover == nil ? all.count : all.count - 1)
  }

  mutating func close<Closed: ScreenMode>(_ type: Closed.Type) { all.removeAll { $0.unwrapped(as: Closed.self) != nil } }

  /// Lets a feature find its own mode.
  func first<Wanted: ScreenMode>(_ type: Wanted.Type) -> Wanted? { all.compactMap { $0.unwrapped(as: Wanted.self) }.first }

  /// Nil while the panes fill the screen.
  func front(in session: Session, _ context: ModeContext) -> (position: Int, traits: ModeTraits)? {
    for position in all.indices.reversed() {
      if let traits = all[position].traits(in: session, context) { return (position, traits) }
    }
    return nil
  }

  func rules(in session: Session) -> ModeRules {
    var rules = ModeRules(session)
    for mode in all { mode.adjust(&rules, in: session) }
    return rules
  }

  /// Offers an event from front to back. Returns nil if no mode takes it.
  mutating func intercept(_ event: ModeEvent, in session: inout Session, _ context: ModeContext) -> [ScreenAction]? {
    for position in all.indices.reversed() {
      if let actions = all[position].intercept(event, in: &session, context) { return actions }
    }
    return nil
  }

  mutating func follow(_ step: ModeStep, in session: inout Session, _ context: ModeContext) -> [ScreenAction] {
    var actions: [ScreenAction] = []
    for position in all.indices { actions += all[position].follow(step, in: &session, context) }
    return actions
  }
}
