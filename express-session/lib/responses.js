'use strict';

const AWAIT_END_MILLIS = 250;

/** By socket: `{ count, uncork }` while responses hold it back. */
const holds = new WeakMap();

/**
 * Holds back the headers and the end of a response until the writes of its session are over.
 *
 * express-session sends all but the last byte while it saves, and a browser follows a redirect as soon as it has the
 * headers. So the next request could reach another instance before the save reaches the store. The bytes wait in the
 * socket, and the application sees the response as sent. The middle of a streamed body never waits.
 *
 * express-session saves only at the end. So if the headers come earlier, `saveEarly()` may begin a write, and return
 * a function to call at the end. `writes()` returns the promises of the writes in progress, which never reject.
 * Returns a function that tells whether the response has begun to end.
 */
function awaitWrites(response, { writes, saveEarly }) {
  const { writeHead, end } = response;
  let isEnding = false;
  let saveAgain, onEnd;

  function held(send) {
    const release = hold(response);
    try {
      return send();
    } finally {
      const pending = writes();
      if (pending.length === 0) release();
      else Promise.all(pending).then(release);
    }
  }

  response.writeHead = function (...values) {
    if (isEnding) return writeHead.apply(this, values);
    return held(() => {
      const result = writeHead.apply(this, values);
      saveAgain = saveEarly();
      // With `unset: 'destroy'` the end deletes this session, and a file may be complete before that.
      if (!response.req.session) {
        const ended = new Promise((resolve) => setTimeout((onEnd = resolve), AWAIT_END_MILLIS));
        ended.then(hold(response));
      }
      return result;
    });
  };
  response.end = function (...values) {
    if (isEnding) return end.apply(this, values);
    isEnding = true;
    return held(() => {
      const result = end.apply(this, values);
      saveAgain?.();
      onEnd?.();
      return result;
    });
  };
  return () => isEnding;
}

/** Returns the HTTP/1 response to a request, if it has one. Express sets `res`, and Connect and Node.js do not. */
function responseOf(request) {
  const response = request.res ?? request.socket?._httpMessage;
  return request.httpVersionMajor === 1 && response?.req === request ? response : undefined;
}

/** Corks the socket of a response, which a pipelined one gets only later. Returns the function that undoes this. */
function hold(response) {
  let release = () => response.off('socket', onSocket);
  const onSocket = (socket) => (release = cork(socket));
  if (response.socket) onSocket(response.socket);
  else response.once('socket', onSocket);
  return () => release();
}

/** Node.js uncorks a socket fully at the end of a response, so `uncork` does nothing until the last hold is over. */
function cork(socket) {
  const state = holds.get(socket) ?? { count: 0, uncork: socket.uncork };
  holds.set(socket, state);
  state.count++;
  socket.cork?.();
  socket.uncork = () => {};
  return () => {
    if (--state.count > 0) return;
    holds.delete(socket);
    socket.uncork = state.uncork;
    for (let corks = socket.writableCorked ?? 1; corks > 0; corks--) socket.uncork?.();
  };
}

module.exports = { awaitWrites, responseOf };
