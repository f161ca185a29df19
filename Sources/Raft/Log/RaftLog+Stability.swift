extension RaftLog {
}
