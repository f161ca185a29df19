import TerminalUI

/// The model of a terminal screen. It takes key presses and elapsed time, produces frames and side effects, and performs no I/O itself.
public protocol ScreenModel {
  mutating func frame(size: Size, glyphs: GlyphSet) -> CellBuffer
  /// Handles a key press, mouse event or paste.
  mutating func handle(_ key: KeyEvent)
  /// The time until the next automatic update, in milliseconds, or nil if the screen is idle.
  var wakeAfterMilliseconds: Int? { get }
  /// Advances playback and animations.
  ///
  /// - Returns: Whether the screen needs to be redrawn.
  mutating func elapse(milliseconds: Int) -> Bool
  /// Removes and returns the pending effects, in order.
  mutating func takeEffects() -> [ScreenEffect]
  /// Exports the screen, or a part of it, as a picture or a recording. Returns nil if the model doesn't support that.
  mutating func picture(_ format: PictureFormat, of part: ScreenPart?, size: Size, glyphs: GlyphSet, theme: Theme) -> String?
  /// Notifies the model that the screen loop has switched to the named theme.
  mutating func adopted(theme: String)
  /// Reports that an effect succeeded.
  mutating func report(_ information: String)
  /// Returns the changes since the last call, for the autosave file.
  mutating func takeAutosaveUpdate() -> AutosaveUpdate
  /// Asks whether to resume a session that ended without being saved.
  mutating func offer(unsavedSession path: String)
  /// Asks whether to overwrite an existing file.
  mutating func askToReplace(file path: String, with text: String)
  /// Reports that an effect failed.
  mutating func report(problem: String)
  /// Replaces the run with a scenario that was read from a file.
  ///
  /// - Throws: An error with a one-line description. The state is left unchanged.
  mutating func load(scenario text: String, from file: String) throws
}

extension ScreenModel {
  /// The default implementation returns nil, because exporting is not supported.
  public mutating func picture(_ format: PictureFormat, of part: ScreenPart?, size: Size, glyphs: GlyphSet, theme: Theme) -> String? { nil }
  /// The default implementation reports that there is nothing to autosave.
  public mutating func takeAutosaveUpdate() -> AutosaveUpdate { .nothing }
  /// The default implementation does nothing, so the unsaved session is not resumed.
  public mutating func offer(unsavedSession path: String) {}
  /// The default implementation reports an error instead of asking, so the file is not overwritten.
  public mutating func askToReplace(file path: String, with text: String) { report(problem: "\(path): already exists") }
}

extension ClusterScreen: ScreenModel {}
