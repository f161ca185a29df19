import Presentation
import TerminalUI
import UserFiles

extension LiveFeed {
  /// Shows the cluster on the screen until the user quits.
  ///
  /// - Parameters:
  ///   - faultSender: sends fault commands, if the nodes accept them.
  ///   - hint: an example command that writes a value.
  consuming func show(
    title: String, _ setting: ScreenSetting, _ audience: PresentationOptions, faultSender: FaultSender?, hint: String? = nil
  )
    throws
  {
    var feed = self
    var model = setting.screen(for: try feed.begin(), title: title)
    try audience.apply(to: &model, setting.configuration)
    let isNew: Bool = feed.ownCluster?.isNew ?? false
    if let hint { model.report(isNew ? "New cluster. Try: \(hint)" : "To write a value: \(hint)") }
    try faultSender?.check()
    feed.acceptsFaults = faultSender != nil
    _ = model.follow([], feed.state)
    if faultSender != nil {
      let opening: String = isNew ? "New cluster. " : ""
      model.report("\(opening)Your keys act on the real nodes. After you step back, they act on a simulation.")
    }
    var loop = try ScreenLoop(model: model, setting: setting)
    loop.feed = { model in
      do {
        let hasChanged = model.follow(try feed.events(), feed.state)
        return feed.isBehind ? .changedWithMorePending : hasChanged ? .changed : .same
      } catch {
        model.report(problem: "\(error)")
        return .changed
      }
    }
    loop.send = { fault, model in
      do {
        try faultSender?.send(fault)
        model.faultApplied(fault)
      } catch { model.report(problem: "\(error)") }
    }
    try loop.run()
  }
}
