//! Plays scripts and seeds, and shrinks a run that fails.

use std::{fmt, sync::Once};

use kukuri_application::protocol::safeguard::Safeguard;

use crate::{
    acts::lines,
    determinism::run_seeded,
    generate::Generator,
    simulation::{Simulation, Violation},
    tally::Tally,
};

/// What came of a run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Run {
    pub seed: u64,
    pub off: Option<Safeguard>,
    /// The acts that were performed.
    pub script: Vec<String>,
    pub violation: Option<Violation>,
    pub tally: Tally,
    trace: Vec<String>,
    devices: Vec<String>,
    /// A hash of all that the devices have stored.
    pub fingerprint: blake3::Hash,
}

impl Run {
    /// Plays the acts that a seed generates, and lets everybody recover.
    pub fn generate(seed: u64, off: Option<Safeguard>) -> Self {
        let mut generator = Generator::new(seed);
        Self::play_with(seed, off, |simulation, _| generator.next(&simulation.model))
    }

    /// Plays a script. The seed decides the keys and the timing.
    pub fn play(seed: u64, off: Option<Safeguard>, script: &[String]) -> Self {
        Self::play_with(seed, off, |_, done| script.get(done).cloned())
    }

    /// Deletes acts as long as the same invariant fails.
    pub fn shrink(mut self) -> Self {
        let invariant = |run: &Self| run.violation.as_ref().map(|one| one.invariant);
        let mut chunk = (self.script.len() / 4).max(1);
        loop {
            let length = self.script.len();
            // The last act is the one that fails.
            let mut end = length - 1;
            while end > 0 {
                let start = end.saturating_sub(chunk);
                let shorter = [&self.script[..start], &self.script[end..]].concat();
                let run = Self::play(self.seed, self.off, &shorter);
                if invariant(&run) == invariant(&self) {
                    self = run;
                }
                end = start.min(self.script.len() - 1);
            }
            if chunk == 1 && self.script.len() == length {
                return self;
            }
            chunk = (chunk / 2).max(1);
        }
    }

    fn play_with(
        seed: u64,
        off: Option<Safeguard>,
        next: impl FnMut(&Simulation, usize) -> Option<String> + Send,
    ) -> Self {
        // Some libraries draw entropy once in a process. That must not shift the stream of the first run.
        static WARM_UP: Once = Once::new();
        WARM_UP.call_once(|| {
            let script = lines("mika.laptop talk ken; ken.laptop talk mika");
            Self::execute(0, None, |_, done| script.get(done).cloned());
        });
        Self::execute(seed, off, next)
    }

    fn execute(
        seed: u64,
        off: Option<Safeguard>,
        mut next: impl FnMut(&Simulation, usize) -> Option<String> + Send,
    ) -> Self {
        let prepare = move || Safeguard::turn_off(off);
        run_seeded(seed, prepare, async move || {
            let mut simulation = Simulation::new(off).await;
            let mut script = Vec::new();
            let mut violation = None;
            while violation.is_none()
                && let Some(line) = next(&simulation, script.len())
            {
                violation = simulation.perform(&line).await.err();
                script.push(line);
            }
            Self {
                seed,
                off,
                script,
                violation,
                devices: simulation.describe().await,
                fingerprint: simulation.fingerprint(),
                tally: simulation.tally,
                trace: simulation.trace,
            }
        })
    }
}

/// A script that plays the run again, with the outcomes as comments.
impl fmt::Display for Run {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "# seed {}", self.seed)?;
        match self.off {
            Some(off) => writeln!(f, ", without {off:?}")?,
            None => writeln!(f)?,
        }
        for line in &self.trace {
            writeln!(f, "{line}")?;
        }
        if let Some(violation) = &self.violation {
            writeln!(f, "# FAILED: {violation}")?;
        }
        self.devices
            .iter()
            .try_for_each(|line| writeln!(f, "# {line}"))
    }
}
