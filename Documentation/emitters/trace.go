package raft

import (
	"encoding/json"
	"os"
	"sync/atomic"
	"time"
)

// Fields holds an event's fields. A map keeps zeros, which omitempty would drop.
type Fields map[string]interface{}

var lastMessageID int64

// Trace prints one event for fastraft open. Call it while holding the node's lock.
func Trace(node int, event string, fields Fields) {
	line := Fields{"node": node, "event": event, "time": float64(time.Now().UnixNano()/1000) / 1000}
	for key, value := range fields {
		line[key] = value
	}
	text, err := json.Marshal(line)
	if err != nil {
		panic(err)
	}
	// One write, so that the lines of concurrent nodes do not mix.
	os.Stdout.WriteString("@raft " + string(text) + "\n")
}

// TraceSend prints a send and returns its ID. Put the ID into the message, for the receive event.
func TraceSend(node, to int, kind string, fields Fields) int64 {
	id := atomic.AddInt64(&lastMessageID, 1)
	line := Fields{"id": id, "to": to, "type": kind}
	for key, value := range fields {
		line[key] = value
	}
	Trace(node, "send", line)
	return id
}
