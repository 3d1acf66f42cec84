//! A command that runs at the lowest priority while other groups wait for their networks and windows.

use std::io;
use std::process::Command;
use std::thread::{self, JoinHandle};

use anyhow::anyhow;

use crate::transcript::{self, Unsuccessful};

/// A command that has started, and whose output is held back.
#[derive(Debug)]
pub struct Background(JoinHandle<anyhow::Result<Vec<String>>>);

impl Background {
    /// Starts the command with `nice`.
    pub fn start(command: &Command) -> Self {
        let mut nice = Command::new("nice");
        nice.args(["-n", "19"]).arg(command.get_program());
        nice.args(command.get_args());
        for (key, value) in command.get_envs() {
            match value {
                Some(value) => nice.env(key, value),
                None => nice.env_remove(key),
            };
        }
        if let Some(folder) = command.get_current_dir() {
            nice.current_dir(folder);
        }
        Self(thread::spawn(|| transcript::run(nice, io::sink())))
    }

    /// Waits for the command, and prints its output.
    ///
    /// # Errors
    ///
    /// Those of [`transcript::run`].
    pub fn finish(self) -> anyhow::Result<()> {
        let ended = self.0.join().map_err(|_| anyhow!("its thread panicked"))?;
        let lines = match &ended {
            Ok(lines) => lines.as_slice(),
            Err(error) => error.downcast_ref().map_or(&[][..], Unsuccessful::lines),
        };
        lines.iter().for_each(|line| println!("{line}"));
        ended.map(drop)
    }
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;

    #[test]
    fn it_has_its_environment_and_the_lowest_priority_and_can_fail() {
        let mut command = Command::new("sh");
        command.args(["-c", "echo $WORD $PWD $(nice); exit 3"]);
        command.env("WORD", "heron").current_dir("/");
        let error = Background::start(&command).finish().expect_err("it fails");
        let failed: &Unsuccessful = error.downcast_ref().expect("it ran");
        assert_eq!(failed.lines(), ["heron / 19"]);
    }
}
