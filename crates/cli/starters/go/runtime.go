// A netsplit node. It needs Go 1.19 or later. Your code comes first, and the library that it uses follows.
//
// Each handler and timer runs in its own goroutine, so guard shared variables with a mutex.
// Print with the log package, because standard output carries the messages.
package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"os"
	"path/filepath"
	"sync"
	"time"
)

// Every node runs its own copy of this program, and runs it again after a restart.
var node = NewNode()

// HANDLERS

// The library starts here. You don't need to change it.

// The codes of common errors.
const (
	Timeout                = 0
	NotSupported           = 10
	TemporarilyUnavailable = 11
	KeyDoesNotExist        = 20
	PreconditionFailed     = 22
	TransactionConflict    = 30
)

// RPCError is an error reply or a timeout. If a request's handler returns it, the sender gets it.
type RPCError struct {
	Code int
	Text string
}

func (e *RPCError) Error() string {
	return fmt.Sprintf("error %d: %s", e.Code, e.Text)
}

// HasCode reports whether err is an RPCError with this code.
func HasCode(err error, code int) bool {
	var rpcError *RPCError
	return errors.As(err, &rpcError) && rpcError.Code == code
}

// Body holds the fields of a message. A decoded number is a float64.
type Body map[string]any

// with returns a copy of the body that has one more field.
func (b Body) with(name string, value any) Body {
	result := Body{}
	for name, value := range b {
		result[name] = value
	}
	result[name] = value
	return result
}

// Message is an incoming message.
type Message struct {
	Src  string
	Dest string
	Body json.RawMessage
	head struct {
		Type      string
		MsgID     *int64 `json:"msg_id"`
		InReplyTo int64  `json:"in_reply_to"`
	}
}

// Decode copies the body's fields into the struct or map that target points to.
// A struct's fields must start with a capital letter.
func (m Message) Decode(target any) error {
	return json.Unmarshal(m.Body, target)
}

// Handler handles one type of message. Any error other than an RPCError crashes the node.
type Handler func(message Message) error

// Node exchanges messages as lines of JSON on standard input and standard output.
type Node struct {
	ID    string   // This node's name.
	IDs   []string // The names of all nodes.
	Peers []string // The names of all other nodes.
	Disk  *Disk

	input    *json.Decoder
	init     Message
	handlers map[string]Handler

	mu        sync.Mutex // Guards standard output and the fields below.
	lastMsgID int64
	replies   map[int64]chan Message
}

// NewNode waits for the init message, which names the nodes.
func NewNode() *Node {
	n := &Node{
		Disk:     openDisk(),
		input:    json.NewDecoder(os.Stdin),
		handlers: map[string]Handler{},
		// A late reply to a request from before a restart must not match a new request.
		lastMsgID: time.Now().UnixMicro(),
		replies:   map[int64]chan Message{},
	}
	n.init = n.receive()
	var body struct {
		ID  string   `json:"node_id"`
		IDs []string `json:"node_ids"`
	}
	must(n.init.Decode(&body))
	n.ID, n.IDs = body.ID, body.IDs
	for _, id := range n.IDs {
		if id != n.ID {
			n.Peers = append(n.Peers, id)
		}
	}
	return n
}

// On registers the handler for one type of message. Call it before Run.
func (n *Node) On(messageType string, handler Handler) {
	n.handlers[messageType] = handler
}

// Send sends a message, which the network may lose.
func (n *Node) Send(dest string, body Body) {
	n.mu.Lock()
	defer n.mu.Unlock()
	must(json.NewEncoder(os.Stdout).Encode(Body{"src": n.ID, "dest": dest, "body": body}))
}

// Reply answers a request. The type defaults to the request's type plus "_ok".
func (n *Node) Reply(request Message, body Body) {
	if body["type"] == nil {
		body = body.with("type", request.head.Type+"_ok")
	}
	if request.head.MsgID != nil {
		body = body.with("in_reply_to", request.head.MsgID)
	}
	n.Send(request.Src, body)
}

// RPC sends a request once, and waits for the reply. An error reply or a timeout returns an RPCError.
func (n *Node) RPC(dest string, body Body, timeout time.Duration) (Message, error) {
	replies := make(chan Message, 1)
	n.mu.Lock()
	n.lastMsgID++
	msgID := n.lastMsgID
	n.replies[msgID] = replies
	n.mu.Unlock()
	defer n.stopWaiting(msgID)

	n.Send(dest, body.with("msg_id", msgID))
	select {
	case reply := <-replies:
		if reply.head.Type != "error" {
			return reply, nil
		}
		rpcError := &RPCError{}
		must(reply.Decode(rpcError))
		return reply, rpcError
	case <-time.After(timeout):
		return Message{}, &RPCError{Timeout, fmt.Sprintf("%s did not reply in %v", dest, timeout)}
	}
}

// Every calls a function at regular intervals. To call one once, use time.AfterFunc.
func (n *Node) Every(interval time.Duration, action func()) {
	go func() {
		for range time.Tick(interval) {
			go action()
		}
	}()
}

// Run answers init, and handles messages until standard input ends.
func (n *Node) Run() {
	n.Reply(n.init, Body{"type": "init_ok"})
	for {
		message := n.receive()
		if replies := n.stopWaiting(message.head.InReplyTo); replies != nil {
			replies <- message
		} else {
			go n.handle(message)
		}
	}
}

// stopWaiting returns the channel for a request's reply, or nil if no RPC is waiting for it.
func (n *Node) stopWaiting(msgID int64) chan Message {
	n.mu.Lock()
	defer n.mu.Unlock()
	replies := n.replies[msgID]
	delete(n.replies, msgID)
	return replies
}

func (n *Node) receive() Message {
	var message Message
	err := n.input.Decode(&message)
	if errors.Is(err, io.EOF) {
		os.Exit(0)
	}
	must(err)
	must(message.Decode(&message.head))
	return message
}

func (n *Node) handle(message Message) {
	isRequest := message.head.MsgID != nil && message.head.InReplyTo == 0
	var err error
	if handler, ok := n.handlers[message.head.Type]; ok {
		err = handler(message)
	} else if isRequest {
		err = &RPCError{NotSupported, "no handler for " + message.head.Type}
	}
	var rpcError *RPCError
	if isRequest && errors.As(err, &rpcError) {
		n.Reply(message, Body{"type": "error", "code": rpcError.Code, "text": rpcError.Text})
	} else if err != nil {
		log.Fatalf("the handler for %s failed: %v", message.head.Type, err)
	}
}

// Disk holds JSON values that survive a restart. Each write adds a line to one file.
type Disk struct {
	mu     sync.Mutex
	file   *os.File
	values map[string]json.RawMessage

	// netsplit simulates a power failure by cutting the data to the length of this file.
	synced *os.File
}

func openDisk() *Disk {
	var err error
	folder := os.Getenv("NETSPLIT_DATA_DIR")
	if folder == "" {
		folder, err = os.MkdirTemp("", "node")
		must(err)
	}
	disk := &Disk{values: map[string]json.RawMessage{}}
	disk.synced, err = os.OpenFile(filepath.Join(folder, "disk.jsonl.synced"), os.O_RDWR|os.O_CREATE, 0o600)
	must(err)
	disk.file, err = os.OpenFile(filepath.Join(folder, "disk.jsonl"), os.O_RDWR|os.O_CREATE, 0o600)
	must(err)
	data, err := io.ReadAll(disk.file)
	must(err)

	// A crash can leave the last line incomplete. The next write replaces it.
	data = data[:bytes.LastIndexByte(data, '\n')+1]
	_, err = disk.file.Seek(int64(len(data)), io.SeekStart)
	must(err)
	for lines := json.NewDecoder(bytes.NewReader(data)); lines.More(); {
		must(lines.Decode(&disk.values))
	}
	return disk
}

// Get copies a key's value into the variable that target points to, and reports whether the key has one.
func (d *Disk) Get(key string, target any) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	value, ok := d.values[key]
	if ok {
		must(json.Unmarshal(value, target))
	}
	return ok
}

// Set stores a value. Until the next Sync, a power failure can erase it.
func (d *Disk) Set(key string, value any) {
	encoded, err := json.Marshal(value)
	must(err)
	d.mu.Lock()
	defer d.mu.Unlock()
	d.values[key] = encoded
	must(json.NewEncoder(d.file).Encode(map[string]json.RawMessage{key: encoded}))
}

// Sync makes all earlier writes durable.
func (d *Disk) Sync() {
	d.mu.Lock()
	size, err := d.file.Seek(0, io.SeekCurrent)
	d.mu.Unlock()
	must(err)
	for diskIsStalled() {
		time.Sleep(5 * time.Millisecond)
	}
	must(d.file.Sync())

	d.mu.Lock()
	defer d.mu.Unlock()
	synced, err := d.synced.Stat()
	must(err)
	if size > synced.Size() {
		must(d.synced.Truncate(size))
	}
}

func diskIsStalled() bool {
	_, err := os.Stat(os.Getenv("NETSPLIT_STALL_FILE"))
	return err == nil
}

// must crashes the node after an error from which it cannot recover.
func must(err error) {
	if err != nil {
		log.Panic(err)
	}
}
