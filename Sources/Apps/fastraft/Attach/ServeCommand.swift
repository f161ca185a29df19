import ArgumentParser
import Platform

/// `fastraft serve`: runs `fastraft-node`, which is a separate program so that this one needs no networking library.
struct ServeCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "serve",
    abstract: "Run a replicated key-value store as real processes, with real disks and networking.",
    usage:
      "fastraft serve --nodes <number> [--allow-faults] [--no-screen] | fastraft serve --id <number> --members <list> --data <directory>",
    discussion: """
      --nodes starts a cluster on this machine, restarts any node that exits, and shows the cluster on the screen until you quit. With \
      --no-screen, or without a terminal, it prints the nodes' addresses instead. --id starts one node, after one run with --init. \
      Clients use HTTP, for example with curl. \
      With --allow-faults, you can kill real processes and cut real links from the screen. \
      The nodes run fastraft-node, which is installed with fastraft. fastraft-node --help lists all options.
      """)

  private static let noScreen = "--no-screen"

  @Argument(
    parsing: .allUnrecognized,
    help: ArgumentHelp(
      "Options to pass to fastraft-node, the program that runs the nodes. To list them, run fastraft-node --help.", valueName: "option"))
  var options: [String] = []

  func run() throws {
    let program = try NodeExecutable.path(for: "serve")
    let options = options.filter { $0 != Self.noScreen }
    if wantsScreen { return try show(program, options) }
    try Subprogram.replaceThisProcess(with: program, options)
  }

  /// Whether to open the screen, which is only done when a whole cluster is started from a terminal without `--no-screen`.
  private var wantsScreen: Bool {
    let isCluster = options.contains { $0 == "--nodes" || $0.hasPrefix("--nodes=") }
    return isCluster && !options.contains { [Self.noScreen, "--help", "-h"].contains($0) }
      && isatty(STDIN_FILENO) + isatty(STDOUT_FILENO) == 2
  }

  /// Starts the cluster, shows it on the screen, and stops it when the user quits.
  private func show(_ program: String, _ options: [String]) throws {
    let setting = try ScreenSetting(DisplayOptions.parse([]))
    let cluster = try ServedCluster(program: program, options: options)
    defer { cluster.end() }
    var feed = try LiveFeed(addresses: cluster.addresses())
    feed.ownCluster = cluster
    try feed.show(
      title: "fastraft serve", setting, PresentationOptions.parse([]), faultSender: cluster.faultSender(), hint: cluster.commandForClients)
  }
}
