//! Makes a running node seem to lack a request or a file, by changing what commands send to it.

use std::{
    fs,
    io::{self, BufRead as _, BufReader, Write as _},
    net::Shutdown,
    os::unix::net::{UnixListener, UnixStream},
    thread,
};

use crate::program::Home;

/// From now on, the running node of `home` gets each request with `from` replaced by `to`.
pub fn rewrite_requests(home: &Home, from: &'static str, to: &'static str) {
    let socket = home.path().join("control.sock");
    let moved = home.path().join("moved.sock");
    fs::rename(&socket, &moved).expect("a node runs");
    let listener = UnixListener::bind(socket).expect("bound");
    thread::spawn(move || {
        for command in listener.incoming().map_while(Result::ok) {
            let mut node = UnixStream::connect(&moved).expect("the node serves it");
            let mut answers = node.try_clone().expect("a socket");
            let mut back = command.try_clone().expect("a socket");
            thread::spawn(move || io::copy(&mut answers, &mut back));
            thread::spawn(move || {
                for line in BufReader::new(command).lines().map_while(Result::ok) {
                    writeln!(node, "{}", line.replace(from, to))?;
                }
                node.shutdown(Shutdown::Both)
            });
        }
    });
}
