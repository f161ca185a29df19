extension ModeStack {
  /// The modes that every screen starts with. A row of another table opens each of the others.
  static var standard: ModeStack { ModeStack(all: [AnyMode(StageMode())]) }
}
